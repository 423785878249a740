package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Container;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.node.runtime.RuntimeContainer;

/**
 * How long a container that ends again and again has to wait: not at all the first time, then 10 s after its end, twice as
 * long each time, up to a limit. A container that ran for 10 minutes starts anew.
 */
public final class RestartBackoff {
    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration FORGIVEN_AFTER = Duration.ofMinutes(10);

    private final Map<Key, Delay> delays = new ConcurrentHashMap<>();

    /** The image and the resources of each container, as last seen. */
    private final Map<Key, List<Object>> specifications = new ConcurrentHashMap<>();

    private final Duration longest;

    private record Key(String podUid, String container) {}

    private record Delay(Duration duration, Instant since) {}

    public RestartBackoff(Duration longest) {
        this.longest = longest;
    }

    /** Resets the delay of a container whose image or resources have changed, because that may have fixed it. */
    public void observe(String podUid, Container container) {
        Key key = new Key(podUid, container.getName());
        List<Object> now = Arrays.asList(container.getImage(), container.getResources());
        List<Object> before = specifications.put(key, now);
        if (before != null && !before.equals(now)) {
            delays.remove(key);
        }
    }

    /** When the container may run again. */
    public Instant restartAt(String podUid, RuntimeContainer ended) {
        Delay delay = delays.get(new Key(podUid, ended.name()));
        Instant end = ended.finishedAt().orElse(ended.createdAt());
        return delay == null || forgiven(delay, end) ? end : end.plus(delay.duration);
    }

    /** The present delay; zero if there is none. */
    public Duration delay(String podUid, String container) {
        Delay delay = delays.get(new Key(podUid, container));
        return delay == null ? Duration.ZERO : delay.duration;
    }

    /** To be called when a container that ended is started again. */
    public void restarted(String podUid, RuntimeContainer ended, Instant now) {
        Instant end = ended.finishedAt().orElse(ended.createdAt());
        delays.compute(new Key(podUid, ended.name()), (key, delay) -> {
            Duration next = delay == null || forgiven(delay, end) ? FIRST : delay.duration.multipliedBy(2);
            return new Delay(next.compareTo(longest) < 0 ? next : longest, now);
        });
    }

    private static boolean forgiven(Delay delay, Instant end) {
        return Duration.between(delay.since, end).compareTo(FORGIVEN_AFTER) > 0;
    }

    public void forget(String podUid) {
        delays.keySet().removeIf(key -> key.podUid.equals(podUid));
        specifications.keySet().removeIf(key -> key.podUid.equals(podUid));
    }
}
