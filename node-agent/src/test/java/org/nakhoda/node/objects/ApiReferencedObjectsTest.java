package org.nakhoda.node.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often a ConfigMap is read. */
class ApiReferencedObjectsTest {

    private final AtomicInteger reads = new AtomicInteger();

    private Instant now = Instant.EPOCH;
    private volatile String configMap = "{}";
    private HttpServer api;
    private KubernetesClient client;

    @BeforeEach
    void serveOneConfigMap() throws IOException {
        api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext("/", exchange -> {
            reads.incrementAndGet();
            byte[] body = configMap.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(
                    exchange.getRequestURI().getPath().endsWith("/missing") ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        api.start();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + api.getAddress().getPort())
                        .build())
                .build();
    }

    @AfterEach
    void stop() {
        client.close();
        api.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "300, present, 1",
        "30, present, 2",
        "0, present, 2",
        "-5, present, 2",
        "soon, present, 2",
        "300, missing, 2"
    })
    void a_present_one_serves_for_the_nodes_ttl(String ttl, String name, int expectedReads) {
        ApiReferencedObjects objects = withTtl(ttl);
        objects.configMap("shop", name);
        now = now.plusSeconds(60);
        objects.configMap("shop", name);

        assertThat(reads).hasValue(expectedReads);
    }

    @Test
    void a_change_of_a_pod_in_its_namespace_ends_that() {
        ApiReferencedObjects objects = withTtl("300");
        objects.configMap("shop", "present");
        objects.podChanged("other");
        objects.configMap("shop", "present");
        assertThat(reads).hasValue(1);

        objects.podChanged("shop");
        objects.configMap("shop", "present");
        assertThat(reads).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource({"15, 59, 1", "15, 61, 2", "0, 1, 2"})
    void in_a_large_cluster_the_root_ca_serves_for_an_hour(String ttl, int minutes, int expectedReads) {
        ApiReferencedObjects objects = withTtl(ttl);
        objects.configMap("shop", "kube-root-ca.crt");
        objects.podChanged("shop");
        now = now.plusSeconds(60L * minutes);
        objects.configMap("shop", "kube-root-ca.crt");

        assertThat(reads).hasValue(expectedReads);
    }

    @Test
    void what_exceeds_the_caches_size_is_read_again() {
        configMap = "{\"data\":{\"large\":\"" + "x".repeat(1_000_000) + "\"}}";
        ApiReferencedObjects objects = withTtl("300");

        for (int round = 0; round < 2; round++) {
            for (int team = 0; team < 10; team++) {
                objects.configMap("team-" + team, "present");
            }
            now = now.plusSeconds(60);
        }

        assertThat(reads).as("eight of ten fit").hasValue(12);
    }

    private ApiReferencedObjects withTtl(String seconds) {
        Node node = new NodeBuilder()
                .withNewMetadata()
                .addToAnnotations("node.alpha.kubernetes.io/ttl", seconds)
                .endMetadata()
                .build();
        return new ApiReferencedObjects(client, null, Map::of, () -> Optional.of(node), () -> now);
    }
}
