package org.nakhoda.config.settings;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nakhoda.api.net.IpAddress;

/**
 * Where a node's DNS server finds the names that are not the cluster's. Each item's {@code toString} is its form in the settings.
 *
 * @param upstreams empty to use the servers in {@code resolvConf}
 */
public record DnsSettings(List<Server> upstreams, Path resolvConf, List<StubDomain> stubDomains, List<Host> hosts) {
    public static final int PORT = 53;
    private static final Path HOST_FILE = Path.of("/etc/resolv.conf");
    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+)):([0-9]{1,5})");
    private static final Pattern DOMAIN = Pattern.compile("(?=.{1,253}$)[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63})*");

    public record Server(IpAddress address, int port) {
        public InetSocketAddress toSocketAddress() {
            return new InetSocketAddress(address.toInetAddress(), port);
        }

        @Override
        public String toString() {
            return port == PORT ? address.toString() : address.toUrlHost() + ":" + port;
        }
    }

    public record StubDomain(String domain, Server server) {
        @Override
        public String toString() {
            return domain + "=" + server;
        }
    }

    public record Host(String name, IpAddress address) {
        @Override
        public String toString() {
            return name + "=" + address;
        }
    }

    /** The value of {@code dns-upstreams}. */
    public String upstreamsText() {
        return resolvConf.equals(HOST_FILE)
                ? upstreams.stream().map(Server::toString).collect(Collectors.joining(","))
                : resolvConf.toString();
    }

    static DnsSettings read(SettingsReader reader, List<String> faults) {
        String upstreams = reader.text(Setting.DNS_UPSTREAMS);
        boolean file = upstreams.startsWith("/");
        List<StubDomain> stubs = items(
                reader,
                Setting.DNS_STUB_DOMAINS,
                faults,
                "DOMAIN=SERVER, such as corp.example=192.0.2.53",
                item -> pair(item, (domain, value) -> server(value).map(server -> new StubDomain(domain, server))));
        if (stubs.stream().anyMatch(stub -> stub.domain().equals(normalized(reader.text(Setting.CLUSTER_DOMAIN))))) {
            faults.add(Setting.DNS_STUB_DOMAINS.key() + ": the cluster-domain cannot be a stub domain");
        }
        return new DnsSettings(
                file
                        ? List.of()
                        : items(
                                reader,
                                Setting.DNS_UPSTREAMS,
                                faults,
                                "an IP address with an optional port, such as 192.0.2.53 or [2001:db8::53]:5353",
                                DnsSettings::server),
                file ? Path.of(upstreams) : HOST_FILE,
                stubs,
                items(
                        reader,
                        Setting.DNS_HOSTS,
                        faults,
                        "NAME=ADDRESS, such as registry.example=192.0.2.7",
                        item -> pair(item, (name, value) -> IpAddress.tryParse(value)
                                .map(address -> new Host(name, address)))));
    }

    private static <T> List<T> items(
            SettingsReader reader,
            Setting setting,
            List<String> faults,
            String form,
            Function<String, Optional<T>> parser) {
        Set<T> items = new LinkedHashSet<>();
        for (String item : reader.items(setting)) {
            parser.apply(item)
                    .ifPresentOrElse(items::add, () -> faults.add(setting.key() + ": \"" + item + "\" is not " + form));
        }
        return List.copyOf(items);
    }

    private static <T> Optional<T> pair(String item, BiFunction<String, String, Optional<T>> parser) {
        String[] sides = item.split("=", -1);
        String name = normalized(sides[0]);
        return sides.length == 2
                        && DOMAIN.matcher(name).matches()
                        && IpAddress.tryParse(name).isEmpty()
                ? parser.apply(name, sides[1])
                : Optional.empty();
    }

    private static String normalized(String domain) {
        return domain.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }

    private static Optional<Server> server(String text) {
        Matcher matcher = WITH_PORT.matcher(text);
        if (!matcher.matches()) {
            return IpAddress.tryParse(text).map(address -> new Server(address, PORT));
        }
        int port = Integer.parseInt(matcher.group(3));
        return IpAddress.tryParse(Objects.requireNonNullElse(matcher.group(1), matcher.group(2)))
                .filter(address -> port >= 1 && port <= 65535)
                .map(address -> new Server(address, port));
    }
}
