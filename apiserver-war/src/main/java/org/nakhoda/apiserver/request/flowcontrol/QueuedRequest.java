package org.nakhoda.apiserver.request.flowcontrol;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.FlowControl.Permit;
import org.nakhoda.apiserver.request.flowcontrol.FlowSchemaCounters.Refused;

/** One request that waits for a seat. Whoever takes it out of its queue settles it, by {@link #grant} or {@link #reject}. */
final class QueuedRequest implements FlowControl.Ticket {
    private static final Permit SPENT = () -> {};

    private final SeatAllocator seats;
    private final PriorityLevel level;
    private final FlowSchemaCounters counts;
    private final String flow;
    private final Instant arrived;
    private final long sinceNanos = System.nanoTime();
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    /** Null, then the granted seat, then {@link #SPENT}. */
    private final AtomicReference<Permit> seat = new AtomicReference<>();

    /** @param flow its schema's name, and after a slash what distinguishes it within */
    QueuedRequest(SeatAllocator seats, PriorityLevel level, FlowSchemaCounters counts, String flow, Instant arrived) {
        this.seats = seats;
        this.level = level;
        this.counts = counts;
        this.flow = flow;
        this.arrived = arrived;
    }

    String flow() {
        return flow;
    }

    Instant arrived() {
        return arrived;
    }

    /** @return false if the request was cancelled meanwhile, and the seat is still the caller's */
    boolean grant(Permit granted) {
        counts.waited(System.nanoTime() - sinceNanos);
        boolean wanted = seat.compareAndSet(null, granted);
        settled.complete(null);
        return wanted;
    }

    void reject(Refused why) {
        counts.refused(why);
        settled.complete(null);
    }

    @Override
    public CompletableFuture<Void> settled() {
        return settled;
    }

    @Override
    public Duration timeout() {
        return seats.longestWait();
    }

    @Override
    public void expire() {
        leaveQueue(Refused.TIME_OUT);
    }

    @Override
    public Permit redeem() {
        Permit granted = seat.getAndSet(SPENT);
        if (granted == null || granted.equals(SPENT)) {
            throw SeatAllocator.refusal();
        }
        return SeatAllocator.counted(granted, counts);
    }

    @Override
    public void cancel() {
        leaveQueue(Refused.CANCELLED);
        Permit granted = seat.getAndSet(SPENT);
        if (granted != null) {
            granted.close();
        }
    }

    private void leaveQueue(Refused why) {
        if (!settled.isDone() && seats.withdraw(level, this)) {
            counts.waited(System.nanoTime() - sinceNanos);
            reject(why);
        }
    }
}
