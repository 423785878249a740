package org.nakhoda.apiserver.monitoring.resourcemetrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.nakhoda.apiserver.testing.HaApiServers;

/**
 * A node's agent with nothing but {@code /metrics/resource}. However soon it is asked again, ten seconds have passed by its
 * clock, in which the node used 2 CPUs, and of the pod {@code web} the container main 250m and side 100m.
 */
final class MetricsNodeAgent implements AutoCloseable {
    static final Instant BEGIN = Instant.parse("2026-11-22T12:00:00Z");

    private final HttpsServer server;
    private final AtomicInteger asked = new AtomicInteger();
    private final CountDownLatch twice = new CountDownLatch(2);

    MetricsNodeAgent() throws IOException, GeneralSecurityException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        SSLContext tls = HaApiServers.agentTls("w1");
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = tls.getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        });
        server.createContext("/metrics/resource", this::answer);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** Until there is something to compare. */
    boolean awaitTwoRounds() throws InterruptedException {
        return twice.await(60, TimeUnit.SECONDS);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] page = page(asked.getAndIncrement()).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
        }
        twice.countDown();
    }

    private static String page(int round) {
        long time = BEGIN.plusSeconds(10L * round).toEpochMilli();
        String started = Long.toString(BEGIN.getEpochSecond() - 60);
        StringBuilder page = new StringBuilder("# TYPE node_cpu_usage_seconds_total counter\n");
        page.append("node_cpu_usage_seconds_total ")
                .append(100 + 20 * round)
                .append(' ')
                .append(time)
                .append('\n');
        page.append("node_memory_working_set_bytes 2097152 ").append(time).append('\n');
        container(page, "main", 2.5 * round + 1, 1_024_000, time, started);
        container(page, "side", round + 1, 2048, time, started);
        return page.toString();
    }

    private static void container(
            StringBuilder page, String name, double cpuSeconds, long bytes, long time, String started) {
        String labels = "{container=\"" + name + "\",namespace=\"default\",pod=\"web\"} ";
        page.append("container_cpu_usage_seconds_total" + labels + cpuSeconds + " " + time + "\n");
        page.append("container_memory_working_set_bytes" + labels + bytes + " " + time + "\n");
        page.append("container_start_time_seconds" + labels + started + "\n");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
