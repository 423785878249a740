package org.nakhoda.node.proxy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.settings.IpRange.Family;
import org.nakhoda.client.host.Command;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All flows that the kernel remembers from one address that clients ask to one endpoint. */
record TrackedRoute(String address, int port, String answering, int answeringPort) implements Comparable<TrackedRoute> {
    private static final Logger LOG = LoggerFactory.getLogger(TrackedRoute.class);
    private static final Pattern WAY = Pattern.compile("src=(\\S+) dst=(\\S+) sport=(\\d+) dport=(\\d+)");

    /** @param line of {@code conntrack -L}: the way there, and the way back */
    static Optional<TrackedRoute> of(String line) {
        Matcher ways = WAY.matcher(line);
        if (!ways.find()) {
            return Optional.empty();
        }
        String address = ways.group(2);
        int port = Integer.parseInt(ways.group(4));
        return ways.find()
                ? Optional.of(new TrackedRoute(address, port, ways.group(1), Integer.parseInt(ways.group(3))))
                : Optional.empty();
    }

    /** @param options further ones of {@code conntrack -L} */
    static Set<TrackedRoute> list(Family family, String protocol, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("conntrack", "-L", "-f", kind(family), "-p", protocol));
        command.addAll(List.of(options));
        Set<TrackedRoute> known = new TreeSet<>();
        Command.run(command.toArray(String[]::new)).lines().forEach(line -> of(line).ifPresent(known::add));
        return known;
    }

    void forget(Family family, String protocol) {
        try {
            Command.run(deletion(family, protocol).toArray(String[]::new));
        } catch (IOException e) {
            LOG.debug("{} has ended by itself: {}", this, e.getMessage());
        }
    }

    /** The command that makes the kernel forget these flows. */
    List<String> deletion(Family family, String protocol) {
        return List.of(
                "conntrack",
                "-D",
                "-f",
                kind(family),
                "-p",
                protocol,
                "--orig-dst",
                address,
                "--orig-port-dst",
                Integer.toString(port),
                "--reply-src",
                answering,
                "--reply-port-src",
                Integer.toString(answeringPort));
    }

    private static String kind(Family family) {
        return family.text().toLowerCase(Locale.ROOT);
    }

    @Override
    public int compareTo(TrackedRoute other) {
        return toString().compareTo(other.toString());
    }
}
