package org.nakhoda.node.dns;

import java.time.Duration;

/** The event loop's clock. */
interface EventLoopClock {
    long nanoTime();

    /** Runs the task on the event loop, and never before this method has returned. */
    void after(Duration delay, Runnable task);
}
