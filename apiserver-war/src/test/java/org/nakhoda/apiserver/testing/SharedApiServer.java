package org.nakhoda.apiserver.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.server.ApiServer;
import org.nakhoda.config.settings.Settings;

/** One server for all tests of a JVM, with its own PostgreSQL; it ends with the JVM. Each test has its own namespace. */
public final class SharedApiServer {
    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static final SharedApiServer INSTANCE = new SharedApiServer();

    private final ExecutorService executor = Executors.newCachedThreadPool(new Daemons());
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1, new Daemons());
    private final ApiServer server;
    private final Path data;

    private SharedApiServer() {
        try {
            data = TestDataDirectory.make();
            server = TestDataDirectory.openServer(Settings.of(TestDataDirectory.settings(data)), timer, executor);
            server.bootstrap();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                server.close();
                TestDataDirectory.delete(data);
            }));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static ApiServer server() {
        return INSTANCE.server;
    }

    public static Path pki() {
        return INSTANCE.data.resolve("pki");
    }

    public static ExecutorService executor() {
        return INSTANCE.executor;
    }

    /** A client of the cluster's administrator. */
    public static TestClient admin() {
        return new TestClient(INSTANCE.server::handle);
    }

    /** A client of somebody else. */
    public static TestClient client(UserInfo caller) {
        return new TestClient(INSTANCE.server::handle, caller);
    }

    /** A new namespace that nobody else uses. */
    public static String namespace() {
        String name = "story-" + NAMESPACES.incrementAndGet();
        admin().post("/api/v1/namespaces", "{metadata: {name: " + name + "}}").expect(201);
        // controllers, where some run, may have been quicker
        assertThat(admin().post("/api/v1/namespaces/" + name + "/serviceaccounts", "{metadata: {name: default}}")
                        .status())
                .isIn(201, 409);
        return name;
    }

    /** A class of its own: the server's threads are made while this class is being initialized. */
    private static final class Daemons implements ThreadFactory {
        @Override
        public Thread newThread(Runnable task) {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            return thread;
        }
    }
}
