package org.nakhoda.node.registration;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.spec.PodFixtures;

/** A node that somebody has deleted while its agent runs, and one that is there. */
class NodeRegistrationTest {
    @TempDir
    private Path folder;

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> patches = new CopyOnWriteArrayList<>();
    private volatile boolean there;
    private volatile String status = "null";
    private HttpServer api;
    private KubernetesClient client;
    private CriClient cri;

    @BeforeEach
    void aClusterWithoutTheNode() throws IOException {
        api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext("/", exchange -> {
            boolean creation = exchange.getRequestMethod().equals("POST");
            asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            byte[] sent = exchange.getRequestBody().readAllBytes();
            if (exchange.getRequestMethod().equals("PATCH")) {
                patches.add(new String(sent, StandardCharsets.UTF_8));
            }
            String known = there
                    ? "{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":{\"name\":\"w1\"},\"status\":" + status
                            + "}"
                    : "{\"kind\":\"Status\",\"code\":404}";
            byte[] body = creation ? sent : known.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(creation ? 201 : there ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        api.start();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(io.fabric8.kubernetes.client.Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + api.getAddress().getPort())
                        .build())
                .build();
        cri = new CriClient(folder.resolve("runtime.sock"), executor);
    }

    @AfterEach
    void stop() {
        cri.close();
        client.close();
        api.stop(0);
        executor.shutdownNow();
    }

    private NodeRegistration registration(boolean lasting) {
        return registration(lasting, PodFixtures.DEFAULTS);
    }

    private NodeRegistration registration(boolean lasting, NodeSettings settings) {
        InstantSource clock = InstantSource.system();
        return new NodeRegistration(
                client,
                cri,
                new NodeRegistration.Address("w1", List.of("10.0.0.7", "fd00::7"), 10250, lasting),
                "containerd://1",
                new NodeRegistration.CapacitySources(folder, settings, () -> MachineHealth.WELL, status -> {}),
                new EventRecorder(client, "kubelet", "w1", executor, clock),
                clock);
    }

    @Test
    void aNodeThatTheMastersHaveGivenUpSaysHowItIsThoughNothingHasChangedOnIt() {
        there = true;
        NodeRegistration registration = registration(false);
        registration.update();
        registration.update();
        assertThat(patches).hasSize(1);

        status = "{\"conditions\":[{\"type\":\"Ready\",\"status\":\"Unknown\"}]}";
        registration.update();

        assertThat(patches).hasSize(2);
    }

    @Test
    void aCloudProviderInitializesTheNodeAndOwnsItsAddresses() {
        NodeSettings settings = Settings.of(Map.of(
                        "data-dir",
                        "/data",
                        "node-name",
                        "w1",
                        "node-address",
                        "10.0.0.7",
                        "cloud-provider",
                        "external",
                        "provider-id",
                        "example://17"))
                .node();
        Node node = new NodeObjectBuilder("w1", List.of("10.0.0.7"), 10250, "containerd://1", settings).node(null);
        there = true;
        registration(false, settings).update();

        assertThat(node.getSpec().getProviderID()).isEqualTo("example://17");
        assertThat(node.getSpec().getTaints())
                .extracting(taint -> taint.getKey() + ":" + taint.getEffect())
                .containsExactly("node.cloudprovider.kubernetes.io/uninitialized:NoSchedule");
        assertThat(node.getMetadata().getAnnotations())
                .containsEntry("alpha.kubernetes.io/provided-node-ip", "10.0.0.7");
        assertThat(patches).singleElement().asString().contains("conditions").doesNotContain("addresses");
    }

    @Test
    void aMastersNodeIsMadeAgain() {
        registration(true).update();

        assertThat(asked).containsExactly("GET /api/v1/nodes/w1", "POST /api/v1/nodes");
    }

    @Test
    void aNewNodeHasTheLabelsAndTaintsOfItsSettings() {
        Settings settings = Settings.of(Map.of(
                "data-dir",
                "/data",
                "node-name",
                "w1",
                "node-address",
                "10.0.0.7",
                "node-labels",
                "disk=ssd, topology.kubernetes.io/zone=a",
                "node-taints",
                "gpu=yes:NoSchedule,new:NoExecute"));

        Node node =
                new NodeObjectBuilder("w1", List.of("10.0.0.7"), 10250, "containerd://1", settings.node()).node(null);

        assertThat(node.getMetadata().getLabels())
                .containsEntry("disk", "ssd")
                .containsEntry("topology.kubernetes.io/zone", "a")
                .containsEntry("kubernetes.io/hostname", "w1");
        assertThat(node.getSpec().getTaints())
                .extracting(taint -> taint.getKey() + " " + taint.getValue() + " " + taint.getEffect())
                .containsExactly("gpu yes NoSchedule", "new  NoExecute");
    }

    @Test
    void aWorkerStaysAway() {
        registration(false).update();

        assertThat(asked).containsExactly("GET /api/v1/nodes/w1");
    }

    @Test
    void bothAddressesOfANodeReplaceThoseThatItHad() {
        there = true;
        registration(false).update();

        assertThat(Json.parse(patches.get(0)).path("status").path("addresses")).isEqualTo(Json.parse("""
            [{"$patch": "replace"}, {"address": "10.0.0.7", "type": "InternalIP"},
            {"address": "fd00::7", "type": "InternalIP"}, {"address": "w1", "type": "Hostname"}]\
            """));
    }
}
