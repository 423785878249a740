package org.nakhoda.db.raft;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.internal.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.internal.SharedResourceHolder;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutTimer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads that Ratis and its gRPC share between all groups of a class loader, and which outlive the last of them. */
public final class RatisSharedThreads {
    private static final Logger LOG = LoggerFactory.getLogger(RatisSharedThreads.class);
    private static final ClassLoader OURS = RatisSharedThreads.class.getClassLoader();
    private static final Duration ENDING = Duration.ofSeconds(10);

    private RatisSharedThreads() {}

    /** When every {@link RatisConsensus} is closed; none can be opened afterwards. */
    public static void release() {
        if (TimeoutTimer.class.getClassLoader() == OURS) {
            if (!grpcThreads().isEmpty()) {
                giveUp(GrpcUtil.SHARED_CHANNEL_EXECUTOR);
                awaitGrpc();
            }
            cancelTimers();
        }
    }

    /** gRPC counts the users of what it shares, and still counts some channels that were closed. */
    private static <T> void giveUp(SharedResourceHolder.Resource<T> resource) {
        T shared = SharedResourceHolder.get(resource);
        try {
            while (true) {
                SharedResourceHolder.release(resource, shared);
            }
        } catch (IllegalStateException noUserLeft) {
            LOG.debug("Releasing {}, which has no more users", resource);
        }
    }

    /**
     * gRPC ends its threads a second after their last use, and needs classes for that which a server no longer gives to an application
     * that has stopped: then they stay for good.
     */
    private static void awaitGrpc() {
        long deadline = System.nanoTime() + ENDING.toNanos();
        try {
            for (List<Thread> left = grpcThreads(); !left.isEmpty(); left = grpcThreads()) {
                long patience = deadline - System.nanoTime();
                if (patience <= 0) {
                    LOG.warn("Some Raft threads did not stop: {}", left);
                    return;
                }
                TimeUnit.NANOSECONDS.timedJoin(left.get(0), patience);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<Thread> grpcThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("grpc-") && thread.getContextClassLoader() == OURS)
                .toList();
    }

    /** Ratis has no method for it. */
    private static void cancelTimers() {
        try {
            Field timers = TimeoutTimer.class.getDeclaredField("timers");
            timers.setAccessible(true);
            for (Object each : (List<?>) timers.get(TimeoutTimer.getInstance())) {
                if (each instanceof MemoizedSupplier<?> made && made.isInitialized()) {
                    ((Timer) made.get()).cancel();
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("failed to stop the Ratis timers", e);
        }
    }
}
