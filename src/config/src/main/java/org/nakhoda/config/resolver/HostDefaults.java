package org.nakhoda.config.resolver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the settings take from the machine when nobody says otherwise.
 *
 * @param addresses the IPv4 addresses under which others may reach it, the likeliest first
 */
public record HostDefaults(boolean root, Path home, String hostName, List<String> addresses) {
    private static final Path ROUTES = Path.of("/proc/net/route");

    public HostDefaults {
        addresses = List.copyOf(addresses);
    }

    public HostDefaults(boolean root, Path home, String hostName, String address) {
        this(root, home, hostName, List.of(address));
    }

    public static HostDefaults current() {
        return new HostDefaults(
                "root".equals(System.getProperty("user.name")),
                Path.of(System.getProperty("user.home")),
                readHostName().toLowerCase(Locale.ROOT),
                findAddresses());
    }

    /** The default of {@code node-address}. */
    public String address() {
        return addresses.isEmpty() ? "127.0.0.1" : addresses.get(0);
    }

    /** {@code /var/lib/nakhoda} for root, {@code ~/.nakhoda} for others. */
    public Path defaultDataDir() {
        return root ? Path.of("/var/lib/nakhoda") : home.resolve(".nakhoda");
    }

    /** Where Debian, the RHEL family or the plugins' own archive have put the CNI plugins below a root; Debian's place if none has. */
    static Path cniBinDir(Path root) {
        return Stream.of("usr/lib/cni", "usr/libexec/cni", "opt/cni/bin")
                .map(root::resolve)
                .filter(directory -> Files.exists(directory.resolve("ptp")))
                .findFirst()
                .orElse(root.resolve("usr/lib/cni"));
    }

    private static String readHostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            return "localhost";
        }
    }

    private static List<String> findAddresses() {
        try {
            return rank(
                    HostAddress.all(),
                    Files.exists(ROUTES) ? defaultRouteInterface(Files.readAllLines(ROUTES)) : Optional.empty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Those of the default route's interface come first. Loopback addresses and those of the pod network are left out. */
    static List<String> rank(List<HostAddress> all, Optional<String> defaultRouteInterface) {
        return all.stream()
                .filter(each -> each.isIpv4() && !each.address().startsWith("127.") && !each.ofPodNetwork())
                .sorted(Comparator.comparing(
                                (HostAddress each) -> !defaultRouteInterface.equals(Optional.of(each.device())))
                        .thenComparing(each -> each.device().equals("lo")))
                .map(HostAddress::address)
                .toList();
    }

    /** The interface with destination 0.0.0.0 and the least metric in the kernel's table of routes. */
    static Optional<String> defaultRouteInterface(List<String> table) {
        return table.stream()
                .skip(1)
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length > 7 && fields[1].equals("00000000") && fields[7].equals("00000000"))
                .min((a, b) -> Integer.compare(Integer.parseInt(a[6]), Integer.parseInt(b[6])))
                .map(fields -> fields[0]);
    }
}
