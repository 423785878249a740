package org.nakhoda.node.problem;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of the kernel's log. */
record KernelRecord(Duration sinceBoot, String text) {
    /** Priority, number, microseconds, flags; further lines describe a device. */
    private static final Pattern FORM = Pattern.compile("\\d+,\\d+,(\\d{1,18}),[^;]*;([^\\n]*)");

    private static final Pattern HUNG = Pattern.compile("task (.+):\\d+ blocked for more than");
    private static final Pattern RUNTIMES = Pattern.compile("containerd.*|crio|conmon|crun|runc.*|dockerd?");
    private static final List<Map.Entry<String, Pattern>> REASONS = List.of(
            Map.entry("OOMKilling", Pattern.compile("Killed process \\d+ ")),
            Map.entry("TaskHung", HUNG),
            Map.entry("UnregisterNetDevice", Pattern.compile("unregister_netdevice: waiting for")),
            Map.entry("KernelOops", Pattern.compile("BUG: (unable to handle|kernel NULL pointer)|divide error: ")),
            Map.entry("Ext4Error", Pattern.compile("EXT4-fs error")),
            Map.entry("Ext4Warning", Pattern.compile("EXT4-fs warning")),
            Map.entry("IOError", Pattern.compile("Buffer I/O error")),
            Map.entry("MemoryReadError", Pattern.compile("CE memory read error")));

    /** @param raw as one read of {@code /dev/kmsg} gives it */
    static Optional<KernelRecord> of(String raw) {
        Matcher parts = FORM.matcher(raw);
        return parts.lookingAt()
                ? Optional.of(new KernelRecord(
                        Duration.of(Long.parseLong(parts.group(1)), ChronoUnit.MICROS), parts.group(2)))
                : Optional.empty();
    }

    /** Of the event that it is worth. */
    Optional<String> reason() {
        return REASONS.stream()
                .filter(rule -> rule.getValue().matcher(text).find())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    boolean tellsOfAHungRuntime() {
        Matcher hung = HUNG.matcher(text);
        return hung.find() && RUNTIMES.matcher(hung.group(1)).matches();
    }
}
