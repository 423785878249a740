package org.nakhoda.dist.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.resolver.HostDefaults;
import org.nakhoda.config.resolver.SettingsResolver;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.masters.StubHttpsServer;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.BootstrapToken;
import org.nakhoda.host.join.CaCertHash;
import org.nakhoda.host.join.VersionCheck;
import tools.jackson.databind.JsonNode;

/** A machine asks a master's real certificates, which say what they are told to, to become a worker. */
class WorkerJoinerTest {
    private static final BootstrapToken TOKEN = new BootstrapToken("abcdef", "0123456789abcdef");
    private static final String CLUSTER = "GET /api/v1/namespaces/kube-system/configmaps/nakhoda-worker-settings";
    private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

    @TempDir
    private Path directory;

    private final ProgressReporter progress =
            new ProgressReporter(new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8), false);
    private StubHttpsServer server;
    private Path data;
    private Instant now = Instant.now();

    @BeforeEach
    void aClusterThatAdmits() throws Exception {
        server = new StubHttpsServer(directory.resolve("one"));
        data = directory.resolve("w1");
        String certificate = Base64.getEncoder()
                .encodeToString(Files.readAllBytes(server.pki().resolve("kubelet-client.crt")));
        server.says(CLUSTER, 200, """
            {"data": {"cluster-cidr": "10.1.0.0/16", "node-cidr-mask": "24", "service-cidr": "10.97.0.0/16",
            "network": "none", "network-policies": "true",
            "node-port-range": "30000-32767", "cluster-domain": "ships.local"}}\
            """)
                .says("POST " + REQUESTS, 201, "{\"metadata\": {\"name\": \"csr-1\"}}")
                .says("GET " + REQUESTS + "/csr-1", 200, "{\"metadata\": {\"name\": \"csr-1\"}}")
                .says(
                        "GET " + REQUESTS + "/csr-1",
                        200,
                        "{\"metadata\": {\"name\": \"csr-1\"}, \"status\": {\"certificate\": \"" + certificate
                                + "\"}}");
    }

    @AfterEach
    void stop() {
        server.close();
        progress.close();
    }

    private Settings settings(Map<String, String> more) {
        Map<String, String> values = new HashMap<>(Map.of(
                "data-dir",
                data.toString(),
                "node-name",
                "w1",
                "node-address",
                "127.0.0.1",
                "master-url",
                server.uri().toString()));
        values.putAll(more);
        return Settings.of(values);
    }

    /** The server returns a prepared certificate, so a TLS connection with it needs that certificate's key. */
    private void matchKey() throws IOException {
        Files.writeString(
                data.resolve("pki/kubelet-client.key"),
                Files.readString(server.pki().resolve("kubelet-client.key")));
    }

    private Settings join(CaCertHash hash) throws Exception {
        return new WorkerJoiner(settings(Map.of()), progress, () -> now).run(TOKEN, hash, () -> {});
    }

    @Test
    void aWorkerHasTheClustersSettingsAndAnIdentityAndALaterStartNeedsNoFlags() throws Exception {
        Settings agreed = join(server.hash());

        assertThat(agreed.clusterCidr()).hasToString("10.1.0.0/16");
        assertThat(agreed.dnsServiceAddress()).isEqualTo("10.97.0.10");
        assertThat(agreed.apiServer()).isEqualTo(server.uri());
        assertThat(data.resolve("pki"))
                .isDirectoryContaining("glob:**/kubelet-client.crt")
                .isDirectoryContaining("glob:**/kubelet-client.key")
                .isDirectoryContaining("glob:**/ca.crt")
                .isDirectoryNotContaining("glob:**/ca.key");
        var machine = new HostDefaults(false, directory, "another-name", "10.9.9.9");
        assertThat(new SettingsResolver(Map.of(), machine)
                        .resolve(Map.of(Setting.DATA_DIR, data.toString()), Optional.empty()))
                .isEqualTo(agreed);
    }

    @Test
    void aWorkerOfAClusterWithIpv6PodsHasBothNetworks() throws Exception {
        server.saysInstead(CLUSTER, 200, """
            {"data": {"cluster-cidr": "10.1.0.0/16,fd00:1::/64", "node-cidr-mask": "24", "node-cidr-mask-ipv6": "80",
            "service-cidr": "10.97.0.0/16,fd00:97::/112", "network": "nakhoda", "network-policies": "true", "node-port-range": "30000-32767",
            "cluster-domain": "ships.local"}}\
            """);

        Settings agreed = join(server.hash());

        assertThat(agreed.clusterCidrs()).hasToString("[10.1.0.0/16, fd00:1::/64]");
        assertThat(agreed.nodeCidrMaskIpv6()).isEqualTo(80);
    }

    @Test
    void theKeyStaysAndTheTokenIsUsedAndForgotten() throws Exception {
        join(server.hash());

        StubHttpsServer.Asked asked = server.asked().stream()
                .filter(each -> each.what().equals("POST " + REQUESTS))
                .findFirst()
                .orElseThrow();
        assertThat(asked.token()).contains("Bearer " + TOKEN);
        JsonNode spec = Json.parse(asked.body()).path("spec");
        assertThat(spec.path("signerName").asString()).isEqualTo("kubernetes.io/kube-apiserver-client-kubelet");
        assertThat(new String(Base64.getDecoder().decode(spec.path("request").asString()), StandardCharsets.US_ASCII))
                .startsWith("-----BEGIN CERTIFICATE REQUEST-----")
                .doesNotContain("PRIVATE");
        try (var files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file)).as(file.toString()).doesNotContain(TOKEN.secret());
            }
        }
    }

    @Test
    void theSameCommandAgainUsesNoTokenUntilTheCertificateHasEnded() throws Exception {
        Settings agreed = join(server.hash());
        matchKey();
        int asked = server.asked().size();

        join(server.hash());
        assertThat(server.askedFor().subList(asked, server.asked().size())).containsExactly("GET /version");
        assertThat(agreed.worker()).isTrue();
        assertThatThrownBy(() -> join(CaCertHash.parse("0a".repeat(32))))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("worker of another cluster");

        now = now.plus(Duration.ofDays(400));
        assertThatThrownBy(() -> join(server.hash())).hasMessageContaining("clock");
    }

    @Test
    void aWorkerWhoseCertificateIsRejectedJoinsAgain() throws Exception {
        join(server.hash());
        matchKey();
        String key = Files.readString(data.resolve("pki/kubelet-client.key"));
        server.saysInstead("GET /version", 401, StubHttpsServer.status("Unauthorized"))
                .says("GET /version", 200, "{\"gitVersion\":\"v1.36.0+nakhoda-" + VersionCheck.OURS + "\"}");

        join(server.hash());

        assertThat(Files.readString(data.resolve("pki/kubelet-client.key"))).isNotEqualTo(key);
    }

    @Test
    void aClockThatIsWrongIsNamedBeforeAnythingIsSent() {
        now = Instant.parse("2001-01-01T00:00:00Z");

        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("this machine's time is 2001-01-01T00:00:00Z");
        assertThat(server.asked()).isEmpty();
    }

    @Test
    void aClockThatRunsAheadIsNamedBeforeTheTokenIsSent() {
        now = Instant.now().plus(Duration.ofMinutes(10));

        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("this machine's time is")
                .hasMessageContaining("the cluster's is");
        assertThat(server.asked()).allSatisfy(asked -> assertThat(asked.token()).isEmpty());
    }

    @Test
    void aClockThatRunsAheadIsNotedByWhatTheClusterWrites() {
        server.saysInstead(
                "POST " + REQUESTS,
                201,
                "{\"metadata\": {\"name\": \"csr-1\", \"creationTimestamp\": \""
                        + now.minus(Duration.ofMinutes(6)).truncatedTo(ChronoUnit.SECONDS) + "\"}}");

        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("this machine's time is")
                .hasMessageContaining("the cluster's is");
        assertThat(data).doesNotExist();
    }

    @Test
    void aTokenThatIsOverOrForMastersLeavesNothingBehind() {
        server.saysInstead(CLUSTER, 401, StubHttpsServer.status("the bootstrap token abcdef has expired"));
        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("has expired")
                .hasMessageContaining("nakhoda token --worker");

        server.saysInstead(CLUSTER, 403, StubHttpsServer.status("configmaps is forbidden"));
        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("does not allow joining as a worker");
        assertThat(data).doesNotExist();
    }

    @Test
    void aNameThatAReadyNodeHasIsTaken() {
        server.says(
                "GET /api/v1/nodes/w1",
                200,
                "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"True\"}]}}");

        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("--node-name");
        assertThat(server.askedFor()).doesNotContain("POST " + REQUESTS);
    }

    @Test
    void aNodeThatIsNotReadyIsReplacedOnlyWithATokenForItsName() throws Exception {
        String review = "POST /apis/authentication.k8s.io/v1/selfsubjectreviews";
        String groups = "{\"status\": {\"userInfo\": {\"groups\": [\"system:bootstrappers:nakhoda:%s\"]}}}";
        server.says("GET /api/v1/nodes/w1", 200, "{}").says(review, 201, groups.formatted("workers"));
        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("nakhoda token --worker --for-node w1");

        server.saysInstead(review, 201, groups.formatted("node:w1"));
        assertThat(join(server.hash()).nodeName()).isEqualTo("w1");
    }

    @Test
    void whyThereIsNoCertificateIsSaid() {
        server.saysInstead(
                "POST " + REQUESTS,
                201,
                "{\"metadata\": {\"name\": \"csr-1\"}, \"status\": {\"conditions\": [{\"type\": \"Denied\","
                        + " \"message\": \"not this one\"}]}}");

        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("csr-1 was denied: not this one");
        assertThat(data).doesNotExist();
    }

    @Test
    void whereNothingAnswersIsSaidAtOnce() throws Exception {
        int closed = FreePorts.on("127.0.0.1");
        Settings nowhere = settings(Map.of("master-url", "https://127.0.0.1:" + closed));

        assertThatThrownBy(() -> new WorkerJoiner(nowhere, progress, () -> now).run(TOKEN, server.hash(), () -> {}))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("cannot connect to https://127.0.0.1:" + closed);
    }

    @Test
    void aMastersFolderStaysAMasters() throws Exception {
        Files.createDirectories(data.resolve("pki"));
        Files.writeString(data.resolve("pki/ca.key"), "of another cluster");

        assertThatThrownBy(() -> join(server.hash()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("a cluster already exists in " + data);
        assertThat(server.asked()).isEmpty();
    }
}
