package org.nakhoda.dist.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.masters.StubHttpsServer;
import org.nakhoda.dist.status.ReadinessWaiter.Observation;

/** A worker that waits for its node asks a master with real certificates, which says what it is told to. */
@Timeout(60)
class NodeReadinessTest {
    private static final String NODE = "GET /api/v1/nodes/w1";
    private static final String LEASE = "GET /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/w1";

    @TempDir
    Path directory;

    private final Instant begin = Instant.parse("2026-12-01T10:00:00Z");
    private StubHttpsServer server;

    @BeforeEach
    void start() throws Exception {
        server = new StubHttpsServer(directory.resolve("one"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aNodeIsReadyOnceItsAgentHasSpokenAndSaysSo() throws Exception {
        NodeReadiness node = node(directory.resolve("one"));
        server.says(NODE, 200, condition("False", "the pod network is not set up"))
                .says(NODE, 200, condition("True", ""))
                .says(LEASE, 200, "{\"spec\": {\"renewTime\": \"2026-12-01T10:00:01.000000Z\"}}");

        assertThat(node.now()).isEqualTo(Observation.waiting("the pod network is not set up"));
        assertThat(node.now()).isEqualTo(Observation.READY);
    }

    @Test
    void aNodeForWhichNoPodAddressesAreLeftIsToldSo() throws Exception {
        String others = String.join(",", Collections.nCopies(256, "{\"spec\": {\"podCIDR\": \"10.244.0.0/24\"}}"));
        server.says(NODE, 200, condition("False", "the pod network is not set up"))
                .says("GET /api/v1/nodes", 200, "{\"items\": [" + others + "]}")
                .says(LEASE, 200, "{\"spec\": {\"renewTime\": \"2026-12-01T10:00:01.000000Z\"}}");

        assertThat(settled(node(directory.resolve("one")))).satisfies(sight -> {
            assertThat(sight.lasting()).isTrue();
            assertThat(sight.lacks()).contains("cluster-cidr 10.244.0.0/16 is exhausted");
        });
    }

    @Test
    void anAgentThatIsRefusedHasToJoinAgain() throws Exception {
        server.says(NODE, 401, StubHttpsServer.status("the certificate is not known"));

        assertThat(settled(node(directory.resolve("one")))).satisfies(sight -> {
            assertThat(sight.lasting()).isTrue();
            assertThat(sight.lacks()).contains("the certificate is not known", "join this machine again");
        });
    }

    @Test
    void aMasterThatWasMadeAnewIsOfAnotherCluster() throws Exception {
        try (StubHttpsServer before = new StubHttpsServer(directory.resolve("before"))) {
            assertThat(before.hash()).isNotEqualTo(server.hash());
        }

        assertThat(settled(node(directory.resolve("before")))).satisfies(sight -> {
            assertThat(sight.lasting()).isTrue();
            assertThat(sight.lacks()).contains("does not belong to the cluster whose certificates are on this machine");
        });
    }

    @Test
    void aMasterThatIsAwayMayComeBack() throws Exception {
        NodeReadiness node = node(directory.resolve("one"));
        server.close();

        assertThat(settled(node)).satisfies(sight -> {
            assertThat(sight.lasting()).isFalse();
            assertThat(sight.lacks()).contains("waiting for a response from https://127.0.0.1");
        });
    }

    /** Seldom enough the agent's own question is asked; then every look shows its answer. */
    private static Observation settled(NodeReadiness node) throws InterruptedException {
        Observation first = node.now();
        Observation sight = first;
        while (sight.equals(first)) {
            sight = node.now();
        }
        return sight;
    }

    private NodeReadiness node(Path folder) throws Exception {
        Settings settings = Settings.of(Map.of(
                "data-dir",
                folder.toString(),
                "node-name",
                "w1",
                "node-address",
                "127.0.0.1",
                "master-url",
                server.uri().toString()));
        LauncherApiClient api = LauncherApiClient.of(settings, new DataDirectoryLayout(folder));
        return new NodeReadiness(settings, api, api, begin);
    }

    private static String condition(String status, String message) {
        return "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"" + status + "\", \"message\": \""
                + message + "\"}]}}";
    }
}
