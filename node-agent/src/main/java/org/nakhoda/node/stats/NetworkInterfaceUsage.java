package org.nakhoda.node.stats;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What has gone through a network interface. */
record NetworkInterfaceUsage(String name, Direction received, Direction sent) {
    /** Those that lead nowhere else than to pods of this node, or back. */
    private static final List<String> INNER = List.of("lo", "veth", "docker", "nerdctl");

    private static final int HEADER_LINES = 2;
    private static final int COLUMNS = 17;
    private static final int SENT = 9;

    record Direction(long bytes, long packets, long errors, long dropped) {}

    /** @param text of {@code /proc/PID/net/dev}: sixteen numbers for each interface, the first half of what was received */
    static List<NetworkInterfaceUsage> parse(String text) {
        List<NetworkInterfaceUsage> interfaces = new ArrayList<>();
        text.lines().skip(HEADER_LINES).forEach(line -> {
            String[] words = line.replace(':', ' ').strip().split("\\s+");
            if (words.length == COLUMNS && INNER.stream().noneMatch(words[0].toLowerCase(Locale.ROOT)::startsWith)) {
                interfaces.add(new NetworkInterfaceUsage(words[0], direction(words, 1), direction(words, SENT)));
            }
        });
        return interfaces;
    }

    private static Direction direction(String[] words, int from) {
        return new Direction(
                Long.parseLong(words[from]),
                Long.parseLong(words[from + 1]),
                Long.parseLong(words[from + 2]),
                Long.parseLong(words[from + 3]));
    }
}
