package org.nakhoda.config.settings;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;

/**
 * How a node protects its machine from pods, what it gives them, and where it has static pods and images from.
 *
 * @param thresholds below which pods are evicted; a signal without one is not looked at
 * @param reserved what pods cannot have
 * @param longestBackoff of a container that ends again and again
 * @param imagesHigh percent of the images' file system from which on unused images are removed, until {@code imagesLow}
 * @param kubeletDir where drivers look for the kubelet's sockets and the pods' volumes
 * @param podLogDir has the folders {@code pods} and {@code containers}; empty for the data folder's {@code logs}
 * @param shutdownGrace how long pods have to end when the machine shuts down; zero if they are not waited for
 * @param shutdownGraceCritical the last part of that time, which is for critical pods
 * @param systemLogs whether {@code /logs/} answers queries
 */
public record NodeSettings(
        Map<Signal, Threshold> thresholds,
        SoftEviction soft,
        ResourceList reserved,
        int mostPods,
        Duration longestBackoff,
        int imagesHigh,
        int imagesLow,
        Optional<URI> manifestUrl,
        Path kubeletDir,
        Optional<Path> podLogDir,
        CpuMemoryTopologySettings hardware,
        Duration shutdownGrace,
        Duration shutdownGraceCritical,
        boolean systemLogs,
        NodeRegistrationSettings registration,
        IsolationSettings isolation,
        ImageSettings images) {
    private static final String NONE = "none";
    private static final Duration LONGEST_SHUTDOWN = Duration.ofMinutes(4);
    private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(5);
    private static final Set<String> RESERVABLE = Set.of("cpu", "memory", "ephemeral-storage");
    private static final Pattern PERCENT = Pattern.compile("\\d{1,2}(\\.\\d+)?%");

    /** What can run short, in the order in which it is seen to. */
    public enum Signal {
        MEMORY("memory.available"),
        NODE_BYTES("nodefs.available"),
        NODE_INODES("nodefs.inodesFree"),
        IMAGE_BYTES("imagefs.available"),
        IMAGE_INODES("imagefs.inodesFree"),
        PROCESSES("pid.available");

        private final String text;

        Signal(String text) {
            this.text = text;
        }

        static Optional<Signal> named(String text) {
            return Stream.of(values()).filter(one -> one.text.equals(text)).findFirst();
        }

        /** As the kubelet calls it. */
        public String text() {
            return text;
        }
    }

    /** @param text an amount, or percent of the capacity */
    public record Threshold(String text) {
        public long of(long capacity) {
            return text.endsWith("%")
                    ? new BigDecimal(text.substring(0, text.length() - 1))
                            .multiply(BigDecimal.valueOf(capacity))
                            .movePointLeft(2)
                            .longValue()
                    : Quantity.parse(text).value();
        }
    }

    /** What must stay free of so much; 0 without a threshold. */
    public long threshold(Signal signal, long capacity) {
        return thresholds.containsKey(signal) ? thresholds.get(signal).of(capacity) : 0;
    }

    public String thresholdsText() {
        return thresholds.isEmpty() ? NONE : text(thresholds);
    }

    public static String text(Map<Signal, Threshold> thresholds) {
        return thresholds.entrySet().stream()
                .map(one -> one.getKey().text + "<" + one.getValue().text)
                .collect(Collectors.joining(","));
    }

    public String reservedText() {
        return reserved.asMap().entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }

    static NodeSettings read(SettingsReader reader, List<String> faults) {
        int high = reader.number(Setting.IMAGE_GC_HIGH, 0, 100);
        int low = reader.number(Setting.IMAGE_GC_LOW, 0, 100);
        if (low > high) {
            faults.add("image-gc-low: " + low + " is above image-gc-high, " + high + ": lower it, too");
        }
        Duration grace = reader.durationOrZero(Setting.SHUTDOWN_GRACE);
        Duration critical = reader.durationOrZero(Setting.SHUTDOWN_GRACE_CRITICAL);
        if (grace.compareTo(LONGEST_SHUTDOWN) > 0) {
            faults.add("shutdown-grace: " + reader.text(Setting.SHUTDOWN_GRACE)
                    + " exceeds the maximum of 4m, which keeps it within systemd's stop timeout");
        }
        if (critical.compareTo(grace) > 0) {
            faults.add("shutdown-grace-critical: " + reader.text(Setting.SHUTDOWN_GRACE_CRITICAL)
                    + " exceeds shutdown-grace, which includes it");
        }
        ResourceList reserved = reserved(reader.items(Setting.RESERVED), faults);
        return new NodeSettings(
                thresholds(reader, Setting.EVICTION_HARD, faults),
                SoftEviction.read(reader, faults),
                reserved,
                reader.number(Setting.MAX_PODS, 1, 10_000),
                longestBackoff(reader, faults),
                high,
                low,
                url(reader.text(Setting.MANIFEST_URL), faults),
                reader.file(Setting.KUBELET_DIR)
                        .map(Path::normalize)
                        .orElse(defaultKubeletDir(Path.of(reader.text(Setting.DATA_DIR)))),
                reader.file(Setting.POD_LOG_DIR).map(Path::normalize),
                CpuMemoryTopologySettings.read(reader, reserved, faults),
                grace,
                critical,
                reader.flag(Setting.SYSTEM_LOGS),
                NodeRegistrationSettings.read(reader, faults),
                IsolationSettings.read(reader, faults),
                ImageSettings.read(reader, faults));
    }

    private static Duration longestBackoff(SettingsReader reader, List<String> faults) {
        Duration longest = reader.duration(Setting.MAX_RESTART_BACKOFF);
        if (!longest.isZero() && (longest.toSeconds() < 1 || longest.compareTo(LONGEST_BACKOFF) > 0)) {
            faults.add("max-restart-backoff: " + reader.text(Setting.MAX_RESTART_BACKOFF) + " must be from 1s to 5m");
        }
        return longest;
    }

    /** The kubelet's own for the machine's one cluster, so that drivers' charts work as they are. */
    public static Path defaultKubeletDir(Path dataDir) {
        return dataDir.equals(Path.of("/var/lib/nakhoda"))
                ? Path.of("/var/lib/kubelet")
                : dataDir.resolve("node/kubelet");
    }

    private static Optional<Quantity> amount(String text) {
        try {
            return Optional.of(Quantity.parse(text)).filter(amount -> amount.signum() >= 0);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    static Map<Signal, Threshold> thresholds(SettingsReader reader, Setting setting, List<String> faults) {
        List<String> items = reader.items(setting);
        Map<Signal, Threshold> thresholds = new EnumMap<>(Signal.class);
        for (String item : items.equals(List.of(NONE)) ? List.<String>of() : items) {
            String[] sides = item.split("<", 2);
            Optional<Signal> signal = Signal.named(sides[0]);
            if (signal.isPresent()
                    && sides.length == 2
                    && (PERCENT.matcher(sides[1]).matches() || amount(sides[1]).isPresent())) {
                thresholds.put(signal.get(), new Threshold(sides[1]));
            } else {
                faults.add(
                        setting.key() + ": \"" + item + "\" is not SIGNAL<AMOUNT or SIGNAL<PERCENT%; the signals are "
                                + Stream.of(Signal.values()).map(Signal::text).collect(Collectors.joining(", ")));
            }
        }
        return Collections.unmodifiableMap(thresholds);
    }

    private static ResourceList reserved(List<String> items, List<String> faults) {
        Map<String, Quantity> reserved = new HashMap<>();
        for (String item : items) {
            String[] sides = item.split("=", 2);
            Optional<Quantity> amount =
                    sides.length == 2 && RESERVABLE.contains(sides[0]) ? amount(sides[1]) : Optional.empty();
            amount.ifPresentOrElse(
                    known -> reserved.put(sides[0], known),
                    () -> faults.add("reserved: \"" + item
                            + "\" must be one of cpu=AMOUNT, memory=AMOUNT, ephemeral-storage=AMOUNT"));
        }
        return ResourceList.of(reserved);
    }

    private static Optional<URI> url(String text, List<String> faults) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<URI> url = SettingsReader.webUrl(text);
        if (url.isEmpty()) {
            faults.add("manifest-url: \"" + text + "\" is not an http or https URL");
        }
        return url;
    }
}
