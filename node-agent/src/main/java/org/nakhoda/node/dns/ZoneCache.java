package org.nakhoda.node.dns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.nakhoda.node.event.ObjectWarnings;

/** The cluster's zone, which the servers at all of the node's addresses share. It is rebuilt at the first query after a change, by one thread. */
public final class ZoneCache {
    private final DnsServer.Source source;
    private final Consumer<List<ObjectWarnings.Warning>> warnings;
    private final AtomicBoolean stale = new AtomicBoolean();
    private final Object zoneLock = new Object();

    @GuardedBy("zoneLock")
    private Zone zone;

    /** @param warnings is told after each build which Services lack records; does not block */
    public ZoneCache(DnsServer.Source source, Consumer<List<ObjectWarnings.Warning>> warnings) {
        this.source = source;
        this.warnings = warnings;
    }

    /** A Service, an EndpointSlice or a Namespace has changed. */
    public void changed() {
        stale.set(true);
    }

    Zone get() {
        Zone built;
        synchronized (zoneLock) {
            if (!stale.getAndSet(false) && zone != null) {
                return zone;
            }
            zone = null; // so that the heap does not have to hold two
            built = source.zone();
            zone = built;
        }
        warnings.accept(built.warnings());
        return built;
    }
}
