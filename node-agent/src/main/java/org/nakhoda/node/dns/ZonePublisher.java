package org.nakhoda.node.dns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.node.event.ObjectWarnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's part of cluster DNS: writes the zone to the file that the {@link DnsProcess} serves. Changes are written at once, but with
 * a pause between two writes that grows with the zone, so that a tenant who keeps changing a Service cannot occupy a CPU. Thread-safe.
 */
public final class ZonePublisher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZonePublisher.class);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));
    private static final long BYTES_PER_SECOND_OF_PAUSE = 2 << 20;
    private static final Duration MIN_PAUSE = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    private final ZoneSource source;
    private final Path file;
    private final Consumer<List<ObjectWarnings.Warning>> warnings;
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("zone-publisher", true));
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Object lock = new Object();

    private volatile long nextWriteNanos = System.nanoTime();

    /** Empty until the source is complete. The previous agent's file stays until then. */
    @GuardedBy("lock")
    private List<IpAddress> addresses = List.of();

    @GuardedBy("lock")
    private long serial;

    @GuardedBy("lock")
    private final RetryDelays retries = new RetryDelays(RETRY);

    /** @param warnings is told after each write which Services lack records; does not block */
    public ZonePublisher(ZoneSource source, Path file, Consumer<List<ObjectWarnings.Warning>> warnings) {
        this.source = source;
        this.file = file;
        this.warnings = warnings;
    }

    /** Has the zone served at these addresses from now on. To be called only when the source is complete. */
    public void serveAt(List<IpAddress> wanted) throws IOException {
        List<ObjectWarnings.Warning> found;
        synchronized (lock) {
            if (wanted.equals(addresses)) {
                return;
            }
            found = write(wanted);
            addresses = List.copyOf(wanted);
        }
        warnings.accept(found);
    }

    /** A Service, an EndpointSlice or a Namespace has changed. Does not block. */
    public void changed() {
        if (!scheduled.getAndSet(true)) {
            try {
                timer.schedule(this::publish, nextWriteNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("Not publishing a DNS change: the agent is stopping, and the next agent will publish it");
            }
        }
    }

    private void publish() {
        scheduled.set(false);
        List<ObjectWarnings.Warning> found;
        synchronized (lock) {
            if (addresses.isEmpty()) {
                return;
            }
            if (nextWriteNanos - System.nanoTime() > 0) { // scheduled during the previous write
                changed();
                return;
            }
            try {
                found = write(addresses);
                retries.reset();
            } catch (IOException | RuntimeException e) {
                Duration delay = retries.next();
                LOG.warn(
                        "Failed to write {}, so DNS is outdated; retrying in {} ms: {}",
                        file,
                        delay.toMillis(),
                        e.toString());
                nextWriteNanos = System.nanoTime() + delay.toNanos();
                changed();
                return;
            }
        }
        warnings.accept(found);
    }

    @GuardedBy("lock")
    private List<ObjectWarnings.Warning> write(List<IpAddress> at) throws IOException {
        ZoneBuilder content = source.content();
        serial = Math.max(serial, Instant.now().getEpochSecond());
        source.snapshot(at, serial, content).write(file);
        nextWriteNanos = System.nanoTime() + pauseAfter(content).toNanos();
        return content.warnings();
    }

    static Duration pauseAfter(ZoneBuilder content) {
        long millis = content.bytes() * 1000 / BYTES_PER_SECOND_OF_PAUSE;
        return Duration.ofMillis(Math.max(MIN_PAUSE.toMillis(), Math.min(MAX_PAUSE.toMillis(), millis)));
    }

    /** The file stays, and is served until the next agent replaces it. */
    @Override
    public void close() {
        timer.shutdownNow();
    }
}
