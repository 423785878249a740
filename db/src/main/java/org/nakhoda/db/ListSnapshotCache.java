package org.nakhoda.db;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.watch.WatchCache;

/**
 * Earlier states for lists that are continued. A state is not kept when a list is handed out: it is made again from the
 * present by undoing the recent events, so how far back it goes is bounded by the ring of events, and lists that are
 * never continued cost nothing. The last few are remembered for the pages that follow, and given up when memory is short.
 */
final class ListSnapshotCache {
    private static final int REMEMBERED = 32;

    private record Past(GroupResource resource, Revision revision) {}

    private final WatchCache feed;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Map<Past, SoftReference<ClusterStateSnapshot>> remembered = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Past, SoftReference<ClusterStateSnapshot>> eldest) {
            return size() > REMEMBERED;
        }
    };

    ListSnapshotCache(WatchCache feed) {
        this.feed = feed;
    }

    Optional<ClusterStateSnapshot> at(GroupResource resource, Revision revision) {
        ClusterStateSnapshot now = feed.state();
        if (now.revision().equals(revision)) {
            return Optional.of(now);
        }
        Past past = new Past(resource, revision);
        synchronized (lock) {
            SoftReference<ClusterStateSnapshot> reference = remembered.get(past);
            ClusterStateSnapshot state = reference == null ? null : reference.get();
            if (state != null) {
                return Optional.of(state);
            }
        }
        Optional<ClusterStateSnapshot> state = feed.stateAt(resource, revision);
        state.ifPresent(made -> {
            synchronized (lock) {
                remembered.put(past, new SoftReference<>(made));
            }
        });
        return state;
    }
}
