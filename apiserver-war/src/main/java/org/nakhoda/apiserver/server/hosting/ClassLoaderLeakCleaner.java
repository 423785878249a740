package org.nakhoda.apiserver.server.hosting;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.runtime.ObjectMethods;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.nakhoda.apiserver.server.ShutdownSequence;
import org.nakhoda.apiserver.transport.netty.NettyFlightRecorderEvents;
import org.nakhoda.client.connect.HttpClients;
import org.nakhoda.client.queue.DelayScheduler;
import org.nakhoda.db.StoreLibraryCleanup;

/** Removes the references that libraries and the JDK would keep to an undeployed application. One is enough to hold all its classes in memory. */
public final class ClassLoaderLeakCleaner {
    private ClassLoaderLeakCleaner() {}

    /**
     * Before anything else. Java makes its one thread for timeouts when it is first needed, and that remembers the classes of whoever
     * needed it; so Java's own pool is brought to need it.
     */
    public static void avoid() {
        CompletableFuture<Void> cause = new CompletableFuture<>();
        CompletableFuture<Void> done =
                cause.thenRunAsync(() -> {}, CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS));
        cause.completeAsync(() -> null, ForkJoinPool.commonPool()::execute);
        done.join();
        NettyFlightRecorderEvents.disable();
    }

    /** After all else. */
    public static void remove() {
        ShutdownSequence.all(
                HttpClients::endAll,
                DelayScheduler::forgetAll,
                StoreLibraryCleanup::release,
                () -> leaveIdleThreads(ClassLoaderLeakCleaner.class.getClassLoader()),
                ClassLoaderLeakCleaner::displaceLastRecord);
    }

    /**
     * A pool's thread may keep the application that it has once served as its context: those of GlassFish's timers do, and those of Java
     * that wait for processes. These never need it; another that is at work, such as the one that undeploys, does.
     */
    static void leaveIdleThreads(ClassLoader application) {
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            if (thread.getContextClassLoader() == application
                    && (thread.getName().startsWith("process reaper")
                            || Stream.of(stack).anyMatch(ClassLoaderLeakCleaner::waitsForTask))) {
                thread.setContextClassLoader(ClassLoader.getSystemClassLoader());
            }
        });
    }

    private static boolean waitsForTask(StackTraceElement frame) {
        return frame.getClassName().equals(ThreadPoolExecutor.class.getName())
                && frame.getMethodName().equals("getTask");
    }

    /** Java 17 remembers the class for which it has last made a record's methods: let that be one of its own. */
    private static void displaceLastRecord() {
        for (String method : List.of("equals", "hashCode", "toString")) {
            try {
                ObjectMethods.bootstrap(
                        MethodHandles.lookup(),
                        method,
                        MethodHandle.class,
                        String.class,
                        "text",
                        MethodHandles.identity(String.class));
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
