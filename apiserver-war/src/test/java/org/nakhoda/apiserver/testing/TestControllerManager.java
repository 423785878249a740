package org.nakhoda.apiserver.testing;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.nakhoda.apiserver.transport.invm.InVmControlPlane;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.controllers.ControllerManager;
import org.nakhoda.controllers.context.ControllerManagerConfig;

/** The controllers of the tests' server, for tests in which they play a part. */
public final class TestControllerManager implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ControllerManager manager;

    public TestControllerManager() {
        this(new ControllerManagerConfig(Optional.empty(), Optional.empty(), Optional.empty()));
    }

    public TestControllerManager(ControllerManagerConfig facts) {
        manager = new ControllerManager(
                new InVmControlPlane(SharedApiServer.server()::handle, () -> true, SharedApiServer.executor()),
                SharedApiServer.executor(),
                InstantSource.system(),
                ReconcileObserver.NONE,
                facts);
        manager.followLeadership();
    }

    /** Waits for what controllers are to bring about. */
    public static void eventually(String what, BooleanSupplier holds) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError(what + " has not come about");
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    @Override
    public void close() {
        manager.close();
    }
}
