package org.nakhoda.node.dns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.node.dns.ZoneSource.Urgency;
import org.nakhoda.node.event.ObjectWarnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's part of cluster DNS: writes the zone to the file that the {@link DnsProcess} serves. Changes are written at once, but with
 * a pause between two writes, so that a tenant who keeps changing a Service cannot occupy a CPU. The pause grows with the zone. For an urgent
 * change it is at most ten times as long as the previous write took. Thread-safe.
 */
public final class ZonePublisher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZonePublisher.class);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));
    private static final long BYTES_PER_SECOND_OF_PAUSE = 2 << 20;
    private static final int URGENT_PAUSE_FACTOR = 10;
    private static final Duration MIN_PAUSE = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    private final ZoneSource source;
    private final Path file;
    private final Consumer<List<ObjectWarnings.Warning>> warnings;
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("zone-publisher", true));
    /** Which urgencies have a task in the timer. */
    private final Set<Urgency> scheduled = ConcurrentHashMap.newKeySet();
    /** Which urgencies have changes that are not written. */
    private final Set<Urgency> unwritten = ConcurrentHashMap.newKeySet();

    private final Object lock = new Object();

    private volatile long nextWriteNanos = System.nanoTime();
    private volatile long nextUrgentWriteNanos = nextWriteNanos;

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
        source.onChange(this::changed);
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

    private long nanosUntilWrite(Urgency urgency) {
        return (urgency == Urgency.HIGH ? nextUrgentWriteNanos : nextWriteNanos) - System.nanoTime();
    }

    private void changed(Urgency urgency) {
        unwritten.add(urgency);
        if (scheduled.add(urgency)) {
            try {
                timer.schedule(() -> publish(urgency), nanosUntilWrite(urgency), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("Not publishing a DNS change: the agent is stopping, and the next agent will publish it");
            }
        }
    }

    private void publish(Urgency urgency) {
        scheduled.remove(urgency);
        List<ObjectWarnings.Warning> found;
        synchronized (lock) {
            if (addresses.isEmpty() || !unwritten.contains(urgency)) {
                return;
            }
            if (nanosUntilWrite(urgency) > 0) { // scheduled before the previous write ended
                changed(urgency);
                return;
            }
            try {
                unwritten.clear();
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
                nextUrgentWriteNanos = nextWriteNanos;
                changed(Urgency.HIGH);
                return;
            }
        }
        warnings.accept(found);
    }

    @GuardedBy("lock")
    private List<ObjectWarnings.Warning> write(List<IpAddress> at) throws IOException {
        long began = System.nanoTime();
        ZoneBuilder content = source.content();
        serial = Math.max(serial, Instant.now().getEpochSecond());
        source.snapshot(at, serial, content).write(file);
        long now = System.nanoTime();
        long pause = pauseAfter(content).toNanos();
        nextWriteNanos = now + pause;
        nextUrgentWriteNanos =
                now + Math.min(pause, Math.max(MIN_PAUSE.toNanos(), URGENT_PAUSE_FACTOR * (now - began)));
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
