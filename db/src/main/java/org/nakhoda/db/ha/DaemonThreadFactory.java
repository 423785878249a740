package org.nakhoda.db.ha;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** Numbered threads that do not keep the process alive, with the store's class loader. */
public final class DaemonThreadFactory {
    private DaemonThreadFactory() {}

    public static ThreadFactory named(String name) {
        AtomicInteger count = new AtomicInteger();
        return runnable -> {
            Thread thread = new Thread(runnable, name + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            thread.setContextClassLoader(DaemonThreadFactory.class.getClassLoader());
            return thread;
        };
    }
}
