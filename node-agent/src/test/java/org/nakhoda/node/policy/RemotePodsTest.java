package org.nakhoda.node.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.node.firewall.Protocol;
import org.nakhoda.node.policy.NetworkPod.Port;
import org.nakhoda.node.policy.RemotePods.State;

/** What a node learns of other nodes' pods, from a master that speaks HTTP. */
@Timeout(60)
class RemotePodsTest {
    private static final String POD = """
            {"metadata": {"namespace": "shop", "name": "%1$s", "uid": "%1$s", "resourceVersion": "%2$d",
              "labels": {"tier": "front"}},
             "spec": {"nodeName": "%3$s", "containers": [{"ports": [
               {"name": "http", "protocol": "TCP", "containerPort": 80}]}]},
             "status": {"phase": "Running", "podIPs": [{"ip": "10.244.1.%2$d"}]}}""".replace("\n", "");

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> changes = new LinkedBlockingQueue<>();

    /** With which the master answers lists; what it does not have it does not find. */
    private volatile int status = 200;

    private HttpServer master;
    private KubernetesClient client;
    private RemotePods pods;

    @BeforeEach
    void connect() throws IOException {
        master = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        master.setExecutor(executor);
        master.createContext("/apis/nakhoda.org/v1/networkpods", this::answer);
        master.start();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + master.getAddress().getPort())
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
        pods = new RemotePods("here", client, executor, () -> changes.add("changed"));
    }

    @AfterEach
    void stop() {
        pods.close();
        client.close();
        executor.shutdownNow();
        master.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        asked.add(query);
        try (OutputStream body = exchange.getResponseBody()) {
            if (query.startsWith("watch")) {
                exchange.sendResponseHeaders(200, 0);
                while (true) {
                    body.write((events.take() + "\n").getBytes(StandardCharsets.UTF_8));
                    body.flush();
                }
            }
            exchange.sendResponseHeaders(status, 0);
            body.write(("{\"metadata\": {\"resourceVersion\": \"9\"}, \"items\": [" + POD.formatted("far", 5, "there")
                            + "," + POD.formatted("near", 6, "here") + "]}")
                    .getBytes(StandardCharsets.UTF_8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static NetworkPod pod(String name, String address) {
        return new NetworkPod(
                name,
                "shop",
                "there",
                Map.of("tier", "front"),
                List.of(IpAddress.parse(address)),
                Set.of(new Port("http", Protocol.TCP, 80)));
    }

    private void known() throws InterruptedException {
        assertThat(pods.follow()).isEqualTo(State.LISTING);
        changes.take();
        assertThat(pods.follow()).isEqualTo(State.KNOWN);
    }

    @Test
    void pods_of_other_nodes_are_known_and_followed() throws Exception {
        known();
        assertThat(pods.all()).containsExactly(pod("far", "10.244.1.5"));

        events.add("{\"type\":\"ADDED\",\"object\":" + POD.formatted("new", 10, "there") + "}");
        changes.take();
        assertThat(pods.all()).containsExactlyInAnyOrder(pod("far", "10.244.1.5"), pod("new", "10.244.1.10"));

        events.add("{\"type\":\"MODIFIED\",\"object\":" + POD.formatted("near", 11, "here") + "}");
        events.add("{\"type\":\"DELETED\",\"object\":" + POD.formatted("far", 12, "there") + "}");
        changes.take();
        assertThat(pods.all()).as("told of nothing before").containsExactly(pod("new", "10.244.1.10"));
    }

    @Test
    void nobody_asks_for_them_before_somebody_follows_and_none_is_kept_at_rest() throws Exception {
        assertThat(pods.all()).isEmpty();
        pods.rest();
        assertThat(asked).isEmpty();

        known();
        pods.rest();
        assertThat(pods.all()).isEmpty();

        known();
        assertThat(pods.all()).hasSize(1);
    }

    @Test
    void masters_that_do_not_show_them_are_asked_again_until_they_do_and_it_is_said_once() throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        Handler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getLogger(RemotePods.class.getName());
        logger.addHandler(handler);
        try {
            status = 404;
            assertThat(pods.follow()).isEqualTo(State.NOT_SHOWN);
            status = 403;
            assertThat(pods.follow()).isEqualTo(State.NOT_SHOWN);
            assertThat(pods.all()).isEmpty();
        } finally {
            logger.removeHandler(handler);
            handler.flush();
        }
        assertThat(log.toString(StandardCharsets.UTF_8)).containsOnlyOnce("the masters do not allow it to list");

        status = 200;
        known();
    }

    @Test
    void a_master_in_trouble_is_not_taken_for_one_that_does_not_show_them() {
        status = 503;

        assertThatThrownBy(pods::follow).isInstanceOf(KubernetesClientException.class);
    }
}
