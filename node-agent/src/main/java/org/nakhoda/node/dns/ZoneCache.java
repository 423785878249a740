package org.nakhoda.node.dns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nakhoda.node.event.ObjectWarnings;

/** The cluster's zone, which the servers at all of the node's addresses share. It is rebuilt at the first query after a change, by one thread.
 * Queries wait meanwhile, so a large zone is kept for a second: otherwise a tenant who keeps changing a large Service would stall them all. */
public final class ZoneCache {
    private static final long LARGE_BYTES = 2 << 20;
    private static final Duration LARGE_LIFETIME = Duration.ofSeconds(1);

    private final LongSupplier nanoTime;
    private final DnsServer.Source source;
    private final Consumer<List<ObjectWarnings.Warning>> warnings;
    private final AtomicBoolean stale = new AtomicBoolean();
    private final Object zoneLock = new Object();

    @GuardedBy("zoneLock")
    private Zone zone;

    @GuardedBy("zoneLock")
    private long builtAt;

    /** @param warnings is told after each build which Services lack records; does not block */
    public ZoneCache(DnsServer.Source source, Consumer<List<ObjectWarnings.Warning>> warnings) {
        this(source, warnings, System::nanoTime);
    }

    ZoneCache(DnsServer.Source source, Consumer<List<ObjectWarnings.Warning>> warnings, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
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
            boolean kept = zone != null
                    && zone.bytes() > LARGE_BYTES
                    && nanoTime.getAsLong() - builtAt < LARGE_LIFETIME.toNanos();
            if (kept || (!stale.getAndSet(false) && zone != null)) {
                return zone;
            }
            zone = null; // so that the heap does not have to hold two
            built = source.zone();
            zone = built;
            builtAt = nanoTime.getAsLong();
        }
        warnings.accept(built.warnings());
        return built;
    }
}
