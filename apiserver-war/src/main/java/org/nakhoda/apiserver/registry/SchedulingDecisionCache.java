package org.nakhoda.apiserver.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The last few decisions about each pod, in so many bytes: the pods go first that nobody has decided on or asked about for longest. */
final class SchedulingDecisionCache {
    private static final int KEPT = 3;

    /** What an entry takes beside its texts. */
    private static final int OVERHEAD = 200;

    private final long room;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Map<String, List<Made>> byPod = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("lock")
    private long used;

    private record Made(String time, byte[] json) {}

    SchedulingDecisionCache(long room) {
        this.room = room;
    }

    /** @param time orders them, for they are sent side by side */
    void add(String pod, String time, byte[] json) {
        synchronized (lock) {
            List<Made> before = byPod.getOrDefault(pod, List.of());
            List<Made> after = Stream.concat(Stream.of(new Made(time, json)), before.stream())
                    .sorted(Comparator.comparing(Made::time).reversed())
                    .limit(KEPT)
                    .toList();
            byPod.put(pod, after);
            used += size(pod, after) - size(pod, before);
            for (var oldest = byPod.entrySet().iterator(); used > room; oldest.remove()) {
                Map.Entry<String, List<Made>> entry = oldest.next();
                used -= size(entry.getKey(), entry.getValue());
            }
        }
    }

    /** The newest first. */
    List<byte[]> of(String pod) {
        synchronized (lock) {
            return byPod.getOrDefault(pod, List.of()).stream().map(Made::json).toList();
        }
    }

    private static long size(String pod, List<Made> decisions) {
        return decisions.stream()
                .mapToLong(made -> OVERHEAD + pod.length() + made.json().length)
                .sum();
    }
}
