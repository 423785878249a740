package org.nakhoda.node.proxy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.firewall.Protocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All conntrack entries from one Service address to one endpoint. */
record ConntrackRoute(IpAddress address, int port, IpAddress answering, int answeringPort) {
    private static final Logger LOG = LoggerFactory.getLogger(ConntrackRoute.class);
    private static final int MAX_ROUTES = 4096;
    private static final int TIMEOUT_SECONDS = 30;
    private static final Pattern WAY = Pattern.compile("src=(\\S+) dst=(\\S+) sport=(\\d+) dport=(\\d+)");

    /** @param line of {@code conntrack -L}: the way there, and the way back */
    static Optional<ConntrackRoute> of(String line) {
        Matcher ways = WAY.matcher(line);
        if (!ways.find()) {
            return Optional.empty();
        }
        Optional<IpAddress> address = IpAddress.tryParse(ways.group(2));
        int port = Integer.parseInt(ways.group(4));
        if (address.isEmpty() || !ways.find()) {
            return Optional.empty();
        }
        return IpAddress.tryParse(ways.group(1))
                .map(answering -> new ConntrackRoute(address.get(), port, answering, Integer.parseInt(ways.group(3))));
    }

    /**
     * Pods can fill the kernel's table with millions of flows, so the listing is filtered as it is read, and the result is bounded.
     *
     * @param options further ones of {@code conntrack -L}
     */
    static List<ConntrackRoute> list(
            Family family, Protocol protocol, Predicate<ConntrackRoute> wanted, String... options) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("conntrack", "-L", "-f", kind(family), "-p", protocol.toString()));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        process.onExit()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(timeout -> process.destroyForcibly());
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            return lines.lines()
                    .flatMap(line -> of(line).stream())
                    .filter(wanted)
                    .distinct()
                    .limit(MAX_ROUTES)
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            process.destroyForcibly();
        }
    }

    void forget(Family family, Protocol protocol) {
        try {
            HostCommand.run(deletion(family, protocol).toArray(String[]::new));
        } catch (IOException e) {
            LOG.debug("Conntrack entry {} has already expired: {}", this, e.getMessage());
        }
    }

    /** The command that makes the kernel forget these flows. */
    List<String> deletion(Family family, Protocol protocol) {
        return List.of(
                "conntrack",
                "-D",
                "-f",
                kind(family),
                "-p",
                protocol.toString(),
                "--orig-dst",
                address.toString(),
                "--orig-port-dst",
                Integer.toString(port),
                "--reply-src",
                answering.toString(),
                "--reply-port-src",
                Integer.toString(answeringPort));
    }

    private static String kind(Family family) {
        return family.text().toLowerCase(Locale.ROOT);
    }
}
