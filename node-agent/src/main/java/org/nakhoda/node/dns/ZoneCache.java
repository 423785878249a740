package org.nakhoda.node.dns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nakhoda.node.event.ObjectWarnings;

/**
 * The cluster's zone, rebuilt at the first query after a change. Queries wait meanwhile, so a large zone is kept for a second: otherwise
 * a tenant who keeps changing a large Service would stall them all. Thread-safe.
 */
public final class ZoneCache {
    private static final long LARGE_BYTES = 2 << 20;
    private static final Duration LARGE_LIFETIME = Duration.ofSeconds(1);

    private final LongSupplier nanoTime;
    private final Source source;
    private final Consumer<List<ObjectWarnings.Warning>> warnings;
    private final AtomicBoolean stale = new AtomicBoolean();
    private final Object zoneLock = new Object();

    @GuardedBy("zoneLock")
    private Zone zone;

    @GuardedBy("zoneLock")
    private boolean large;

    @GuardedBy("zoneLock")
    private long builtAt;

    /** Where the zone's content comes from: what the informers hold now. */
    public record Source(
            String domain,
            Supplier<Collection<Service>> services,
            Supplier<Collection<EndpointSlice>> slices,
            Supplier<Collection<String>> namespaces) {}

    /** @param warnings is told after each build which Services lack records; does not block */
    public ZoneCache(Source source, Consumer<List<ObjectWarnings.Warning>> warnings) {
        this(source, warnings, System::nanoTime);
    }

    ZoneCache(Source source, Consumer<List<ObjectWarnings.Warning>> warnings, LongSupplier nanoTime) {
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
        ZoneContent content;
        synchronized (zoneLock) {
            boolean kept = zone != null && large && nanoTime.getAsLong() - builtAt < LARGE_LIFETIME.toNanos();
            if (kept || (!stale.getAndSet(false) && zone != null)) {
                return zone;
            }
            zone = null; // so that the heap does not have to hold two
            content = new ZoneContent(source.services().get(), source.slices().get(), ZoneContent.BUDGET_BYTES);
            built = new Zone(
                    DnsNames.absolute(source.domain()),
                    Instant.now().getEpochSecond(),
                    source.namespaces().get(),
                    content.entries());
            zone = built;
            large = content.bytes() > LARGE_BYTES;
            builtAt = nanoTime.getAsLong();
        }
        warnings.accept(content.warnings());
        return built;
    }
}
