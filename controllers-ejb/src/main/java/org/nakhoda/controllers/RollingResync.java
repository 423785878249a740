package org.nakhoda.controllers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import org.nakhoda.client.reconcile.ControllerRunner;

/**
 * Resyncs the controllers one after the other, as a safety net for a change that a controller did not react to. Each step reads a
 * bounded number of cached objects for one controller, so a larger cluster makes a round longer, not more expensive per minute.
 */
final class RollingResync {
    static final int OBJECTS_PER_STEP = 1000;

    private final Object lock = new Object();
    private final List<ControllerRunner<?>> runners;

    @GuardedBy("lock")
    private int next;

    /** Null between two controllers. */
    @GuardedBy("lock")
    private ControllerRunner.Resync current;

    RollingResync(List<ControllerRunner<?>> runners) {
        this.runners = runners;
    }

    void step() {
        synchronized (lock) {
            if (runners.isEmpty()) {
                return;
            }
            ControllerRunner.Resync pass = current;
            // cleared first, so that a pass that throws does not block the other controllers
            current = null;
            if (pass == null) {
                ControllerRunner<?> runner = runners.get(next);
                next = (next + 1) % runners.size();
                pass = runner.resync();
            }
            if (pass.advance(OBJECTS_PER_STEP)) {
                current = pass;
            }
        }
    }
}
