package org.nakhoda.apiserver.request.flowcontrol;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.FlowControl.Permit;
import org.nakhoda.apiserver.request.flowcontrol.FlowSchemaCounters.Refused;

/**
 * The seats of all priority levels, and the requests that wait for them. Who finds a seat takes no lock; the one lock here orders those that
 * wait.
 *
 * <p>Most requests wait without a thread ({@link #enqueue}). Only a few may wait on a worker of the API's port, so that workers are
 * left for the requests that have a seat or need none.
 */
final class SeatAllocator {
    private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

    private final int total;

    private final Duration longestWait;
    private final InstantSource clock;
    private final ReentrantLock waitLock = new ReentrantLock();
    private final AtomicInteger waiting = new AtomicInteger();
    private final Semaphore waitingWorkers;

    @GuardedBy("waitLock")
    private final Map<String, PriorityLevel> byName = new HashMap<>();

    private volatile List<PriorityLevel> levels = List.of();

    SeatAllocator(int total, int mostWaiting, Duration longestWait, InstantSource clock) {
        this.clock = clock;
        this.total = total;
        this.waitingWorkers = new Semaphore(mostWaiting);
        this.longestWait = longestWait;
    }

    /**
     * Divides the seats among the levels by their shares. A level of the same name goes on with its requests in flight.
     *
     * @param specs of the levels that wait, the first in this order gets a seat that another one lends
     */
    Map<String, PriorityLevel> divide(List<PriorityLevelSpec> specs) {
        long shares =
                Math.max(1, specs.stream().mapToLong(PriorityLevelSpec::shares).sum());
        waitLock.lock();
        try {
            Map<String, PriorityLevel> named = new LinkedHashMap<>();
            for (PriorityLevelSpec spec : specs) {
                PriorityLevel level =
                        byName.computeIfAbsent(spec.name(), name -> new PriorityLevel(name, this::released));
                int nominal = (int) ((total * (long) spec.shares() + shares - 1) / shares);
                level.configure(PriorityLevel.Limits.of(spec, nominal));
                named.put(spec.name(), level);
            }
            byName.keySet().retainAll(named.keySet());
            levels = List.copyOf(named.values());
            return named;
        } finally {
            waitLock.unlock();
        }
    }

    /** By their names. */
    Map<String, PriorityLevel> levels() {
        waitLock.lock();
        try {
            return Map.copyOf(byName);
        } finally {
            waitLock.unlock();
        }
    }

    /** Who waits for a level's seats, by the queues that they wait in. */
    Map<Integer, List<QueuedRequest>> waiters(PriorityLevel level) {
        waitLock.lock();
        try {
            return level.queue().waiters();
        } finally {
            waitLock.unlock();
        }
    }

    /**
     * @param flow names the flow, if the request has to wait
     * @throws ApiException TOO_MANY_REQUESTS
     */
    Permit enter(PriorityLevel level, FlowSchemaCounters counts, Supplier<String> flow, FlowControl.Waiter waiter) {
        return tryEnter(level, counts).orElseGet(() -> switch (waiter) {
            case CLIENT -> awaitOnWorker(level, counts, flow.get());
            case FORWARDED -> await(enqueue(level, counts, flow.get()), longestWait);
            case COMPONENT -> await(enqueue(level, counts, flow.get(), false), UNLIMITED);
        });
    }

    /** Empty if the request would have to wait. */
    Optional<Permit> tryEnter(PriorityLevel level, FlowSchemaCounters counts) {
        if (level.limits().exempt()) {
            return Optional.of(counted(Permit.NONE, counts));
        }
        Permit seat = level.waiting().get() == 0 ? take(level) : null;
        return seat == null ? Optional.empty() : Optional.of(counted(seat, counts));
    }

    static Permit counted(Permit seat, FlowSchemaCounters counts) {
        counts.begun();
        return () -> {
            counts.ended();
            seat.close();
        };
    }

    private Permit take(PriorityLevel level) {
        Permit own = level.takeOwn();
        if (own != null) {
            return own;
        }
        for (PriorityLevel other : levels) {
            if (other != level) {
                Permit borrowed = level.borrowFrom(other, this::released);
                if (borrowed != null) {
                    return borrowed;
                }
            }
        }
        return null;
    }

    Duration longestWait() {
        return longestWait;
    }

    /** The ticket is rejected at once if the flow's queues are full. */
    QueuedRequest enqueue(PriorityLevel level, FlowSchemaCounters counts, String flow) {
        return enqueue(level, counts, flow, true);
    }

    private QueuedRequest enqueue(PriorityLevel level, FlowSchemaCounters counts, String flow, boolean bounded) {
        QueuedRequest request = new QueuedRequest(this, level, counts, flow, clock.instant());
        boolean queued;
        waitLock.lock();
        try {
            queued = level.queue().offer(flow.hashCode(), request, level.limits(), bounded);
            if (queued) {
                counts.queued();
                waiting.incrementAndGet();
                level.waiting().incrementAndGet();
            }
        } finally {
            waitLock.unlock();
        }
        if (queued) {
            // a seat may have become free before anybody could see that somebody waits
            released(level);
        } else {
            request.reject(level.limits().queues() == 0 ? Refused.CONCURRENCY_LIMIT : Refused.QUEUE_FULL);
        }
        return request;
    }

    /** @return whether the request was still waiting */
    boolean withdraw(PriorityLevel level, QueuedRequest request) {
        waitLock.lock();
        try {
            boolean removed = level.queue().remove(request);
            if (removed) {
                forgetLocked(level);
            }
            return removed;
        } finally {
            waitLock.unlock();
        }
    }

    private Permit awaitOnWorker(PriorityLevel level, FlowSchemaCounters counts, String flow) {
        if (!waitingWorkers.tryAcquire()) {
            counts.refused(level.limits().queues() == 0 ? Refused.CONCURRENCY_LIMIT : Refused.QUEUE_FULL);
            throw refusal();
        }
        try {
            return await(enqueue(level, counts, flow), longestWait);
        } finally {
            waitingWorkers.release();
        }
    }

    private static Permit await(QueuedRequest request, Duration limit) {
        try {
            request.settled().get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            request.expire();
            request.settled().join();
        } catch (InterruptedException e) {
            request.cancel();
            Thread.currentThread().interrupt();
        }
        return request.redeem();
    }

    private void released(PriorityLevel level) {
        if (waiting.get() == 0) {
            return;
        }
        Map<QueuedRequest, Permit> served = new LinkedHashMap<>();
        waitLock.lock();
        try {
            serveLocked(level, served);
            for (PriorityLevel other : levels) {
                serveLocked(other, served);
            }
        } finally {
            waitLock.unlock();
        }
        served.forEach((request, seat) -> {
            if (!request.grant(seat)) {
                seat.close();
            }
        });
    }

    @GuardedBy("waitLock")
    private void serveLocked(PriorityLevel level, Map<QueuedRequest, Permit> served) {
        while (level.waiting().get() > 0) {
            Permit permit = take(level);
            if (permit == null) {
                return;
            }
            served.put(level.queue().poll(), permit);
            forgetLocked(level);
        }
    }

    @GuardedBy("waitLock")
    private void forgetLocked(PriorityLevel level) {
        waiting.decrementAndGet();
        level.waiting().decrementAndGet();
    }

    static ApiException refusal() {
        return ApiException.tryAgain(
                Reason.TOO_MANY_REQUESTS,
                "too many requests, please try again later",
                FlowControl.RETRY_AFTER_SECONDS,
                "");
    }
}
