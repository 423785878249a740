package org.nakhoda.apiserver.server.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ClassLoaderLeakCleanerTest {
    private final ClassLoader application = new URLClassLoader(new URL[0]);

    @Test
    void a_pools_thread_lets_go_of_the_application_once_it_is_idle() throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try {
            CompletableFuture<Thread> begun = new CompletableFuture<>();
            CompletableFuture<Void> done = new CompletableFuture<>();
            pool.execute(() -> {
                Thread.currentThread().setContextClassLoader(application);
                begun.complete(Thread.currentThread());
                done.join();
            });
            Thread thread = begun.get();

            ClassLoaderLeakCleaner.leaveIdleThreads(application);
            assertThat(thread.getContextClassLoader()).isSameAs(application);

            done.complete(null);
            while (thread.getContextClassLoader() == application && !Thread.interrupted()) {
                ClassLoaderLeakCleaner.leaveIdleThreads(application);
            }
            assertThat(thread.getContextClassLoader()).isSameAs(ClassLoader.getSystemClassLoader());
        } finally {
            pool.shutdownNow();
        }
    }
}
