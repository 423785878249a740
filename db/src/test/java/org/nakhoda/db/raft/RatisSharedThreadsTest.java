package org.nakhoda.db.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ratis in a class loader that is closed at the end, as an application server does it. */
@Timeout(120)
class RatisSharedThreadsTest {
    @Test
    void no_thread_outlives_the_application(@TempDir Path directory) throws Exception {
        // Java's one thread for timeouts is not to be made by the application, which the WAR sees to, too
        new CompletableFuture<>().completeOnTimeout(null, 0, TimeUnit.SECONDS).join();
        URLClassLoader application = application();
        try (application) {
            FutureTask<?> life = new FutureTask<>((Callable<?>) application
                    .loadClass(Life.class.getName())
                    .getConstructor(Path.class)
                    .newInstance(directory));
            Thread thread = new Thread(life);
            thread.setContextClassLoader(application);
            thread.start();
            life.get();
        }

        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getContextClassLoader() == application) {
                thread.join(TestRaftGroup.LIMIT.toMillis());
                assertThat(thread.isAlive()).as(thread.getName()).isFalse();
            }
        }
    }

    private static URLClassLoader application() throws Exception {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    public record Life(Path directory) implements Callable<Void> {
        @Override
        public Void call() throws Exception {
            try (TestRaftGroup voyage = new TestRaftGroup(directory)) {
                voyage.three();
            }
            RatisSharedThreads.release();
            return null;
        }
    }
}
