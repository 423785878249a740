package org.nakhoda.client.connect;

import java.net.http.HttpClient;
import java.util.concurrent.CompletableFuture;

/**
 * Where all HTTP clients of the application come from, so that they can end with it. Each has a thread, which Java 17 has no
 * method to end; but it belongs to the group of the thread that made it, and ends when it is interrupted.
 */
public final class HttpClients {
    private static final ThreadGroup THREADS = new ThreadGroup("http-clients");

    private HttpClients() {}

    public static HttpClient build(HttpClient.Builder builder) {
        return CompletableFuture.supplyAsync(
                        builder::build, making -> new Thread(THREADS, making, "http-client-maker").start())
                .join();
    }

    /** For the end of the application: no client that was built so far works afterwards. */
    public static void endAll() {
        THREADS.interrupt();
    }
}
