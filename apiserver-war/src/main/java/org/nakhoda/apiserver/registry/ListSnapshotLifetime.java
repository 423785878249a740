package org.nakhoda.apiserver.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import org.nakhoda.api.meta.Revision;

/**
 * How long a list in pages shows the state in which it began. The store keeps states for longer, but clients, and Kubernetes'
 * conformance tests, count on an end within ten minutes: whoever reads on after that is told, and learns of newer objects.
 */
final class ListSnapshotLifetime {
    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final Duration STEP = Duration.ofMinutes(1);

    private record Seen(Instant time, Revision revision) {}

    private final Deque<Seen> young = new ArrayDeque<>();
    private Revision oldest = Revision.NONE;

    /** Remembers what was the newest state at this time. */
    synchronized void saw(Revision newest, Instant now) {
        while (!young.isEmpty() && !young.getFirst().time().plus(LONGEST).isAfter(now)) {
            oldest = young.removeFirst().revision();
        }
        if (young.isEmpty() || !young.getLast().time().plus(STEP).isAfter(now)) {
            young.addLast(new Seen(now, newest));
        }
    }

    /** Whether a newer state than this one was there long ago. */
    synchronized boolean outlived(Revision state) {
        return oldest.isAfter(state);
    }
}
