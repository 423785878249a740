package org.nakhoda.client.queue;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs tasks after a delay. Java's own delayed executor would keep those that wait for days, and with them an application that is undeployed. */
public final class DelayScheduler {
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "delays");
        thread.setDaemon(true);
        return thread;
    });

    static {
        TIMER.setKeepAliveTime(10, TimeUnit.SECONDS);
        TIMER.allowCoreThreadTimeOut(true);
    }

    private DelayScheduler() {}

    /** An executor that refuses the task then is taken to be closed. */
    public static void after(Duration delay, Executor executor, Runnable task) {
        TIMER.schedule(() -> executor.execute(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** For the end of the application. */
    public static void forgetAll() {
        TIMER.getQueue().clear();
    }
}
