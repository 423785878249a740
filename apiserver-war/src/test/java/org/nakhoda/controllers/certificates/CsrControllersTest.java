package org.nakhoda.controllers.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.revocation.IssuedCertificateKind;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.ClientCertificateAuthenticator;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.transport.invm.InVmControlPlane;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.controllers.ControllerManager;
import org.nakhoda.controllers.context.ClusterCa;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.host.certificate.CertificateDeniedException;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import org.nakhoda.host.certificate.KeyWithCertificate;
import org.nakhoda.host.certificate.NodeCertificateType;
import tools.jackson.databind.JsonNode;

class CsrControllersTest {
    private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

    @TempDir
    static Path folder;

    private static KeyPair authorityKeys;
    private static ControllerManager controllers;

    private final TestClient admin = SharedApiServer.admin();

    @BeforeAll
    static void controllersOfAClusterWithItsAuthority() throws Exception {
        authorityKeys = keys();
        X500Name name = new X500Name("CN=cluster-ca");
        Instant now = Instant.now();
        byte[] certificate = new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(now),
                        Date.from(now.plus(Duration.ofDays(30))),
                        name,
                        authorityKeys.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(authorityKeys.getPrivate()))
                .getEncoded();
        Files.writeString(folder.resolve("ca.crt"), pem("CERTIFICATE", certificate));
        Files.writeString(
                folder.resolve("ca.key"),
                pem("PRIVATE KEY", authorityKeys.getPrivate().getEncoded()));
        controllers = new ControllerManager(
                new InVmControlPlane(SharedApiServer.server()::handle, () -> true, SharedApiServer.executor()),
                SharedApiServer.executor(),
                InstantSource.system(),
                ReconcileObserver.NONE,
                new ControllerManagerConfig(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(ClusterCa.load(folder.resolve("ca.crt"), folder.resolve("ca.key")))));
        controllers.followLeadership();
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    @Test
    void anApprovedRequestIsSignedAndItsCertificateNamesTheUserAndGroup() throws Exception {
        create("jane", "kubernetes.io/kube-apiserver-client", "CN=jane,O=dev", "client auth", 3600);

        approve("jane");

        eventually(() -> !certificate("jane").isEmpty());
        X509Certificate issued = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(Base64.getDecoder().decode(certificate("jane"))));
        issued.verify(authorityKeys.getPublic());
        UserInfo user = new ClientCertificateAuthenticator(Clock.systemUTC())
                .authenticate(new Credentials(issued, null))
                .orElseThrow();
        assertThat(user.name()).isEqualTo("jane");
        assertThat(user.groups()).contains("dev");
        assertThat(issued.getNotAfter().toInstant()).isBefore(Instant.now().plusSeconds(3601));
        assertThat(issued.getBasicConstraints()).isEqualTo(-1);
    }

    @Test
    void aRequestThatItsSignerDoesNotSignFails() throws Exception {
        create("server", "kubernetes.io/kube-apiserver-client", "CN=x", "server auth", 3600);
        approve("server");

        eventually(() -> text("server").contains("SignerValidationFailure"));
        assertThat(certificate("server")).isEmpty();
    }

    @Test
    void aRequestOfAnAdministratorForANodesCertificateIsApprovedByItself() throws Exception {
        create(
                "node",
                "kubernetes.io/kube-apiserver-client-kubelet",
                "CN=system:node:n9,O=system:nodes",
                "client auth",
                3600);

        eventually(() -> !certificate("node").isEmpty());
        assertThat(text("node")).contains("AutoApproved");
    }

    @Test
    void aMachineWithATokenBecomesANodeWhoseCertificatesComeByThemselves() throws Exception {
        TestClient machine = new TestClient(SharedApiServer.server()::handle, new Credentials(null, workersToken()));
        assertThat(machine.get("/api/v1/namespaces/kube-system/configmaps/nakhoda-worker-settings")
                        .expect(200)
                        .path("data")
                        .path("cluster-domain")
                        .asString())
                .isEqualTo("cluster.local");
        machine.get("/api/v1/namespaces/kube-system/secrets").refused(403, "Forbidden");

        TestClient node = as(CertificateRequestWithKey.of(NodeCertificateType.CLIENT, "w1", List.of())
                .place(new Asking(machine), Duration.ofMinutes(1)));
        node.post("/api/v1/nodes", "{metadata: {name: w1}}").expect(201);
        node.merge(
                        "/api/v1/nodes/w1/status",
                        "{status: {addresses: [{type: InternalIP, address: 10.0.0.7}, {type: Hostname, address: w1}]}}")
                .expect(200);
        KeyWithCertificate serving = CertificateRequestWithKey.of(
                        NodeCertificateType.SERVING, "w1", List.of("w1", "10.0.0.7"))
                .place(new Asking(node), Duration.ofMinutes(1));
        KeyWithCertificate renewed = CertificateRequestWithKey.of(NodeCertificateType.CLIENT, "w1", List.of())
                .place(new Asking(node), Duration.ofMinutes(1));

        assertThat(parse(serving.certificate()).getSubjectAlternativeNames())
                .extracting(name -> name.get(1).toString())
                .containsExactlyInAnyOrder("w1", "10.0.0.7");
        as(renewed).get("/api/v1/nodes/w1").expect(200);
        admin.delete("/api/v1/nodes/w1").expect(200);
    }

    @Test
    void aNodeGetsNoCertificateForTheAddressOfAnother() throws Exception {
        TestClient machine = new TestClient(SharedApiServer.server()::handle, new Credentials(null, workersToken()));
        TestClient node = as(CertificateRequestWithKey.of(NodeCertificateType.CLIENT, "w2", List.of())
                .place(new Asking(machine), Duration.ofMinutes(1)));
        node.post("/api/v1/nodes", "{metadata: {name: w2}}").expect(201);
        node.merge("/api/v1/nodes/w2/status", "{status: {addresses: [{type: InternalIP, address: 10.0.0.8}]}}")
                .expect(200);

        Asking asking = new Asking(node);
        assertThatThrownBy(() -> CertificateRequestWithKey.of(NodeCertificateType.SERVING, "w2", List.of("10.0.0.9"))
                        .place(asking, Duration.ZERO))
                .isInstanceOf(CertificateDeniedException.class);
        CertificateRequestWithKey.of(NodeCertificateType.SERVING, "w2", List.of("10.0.0.8"))
                .place(asking, Duration.ofMinutes(1));

        assertThat(text(asking.first)).doesNotContain("Approved");
        admin.delete("/api/v1/nodes/w2").expect(200);
    }

    @Test
    void aRevokedNodeCannotRenewButCanJoinAgainAtOnce() throws Exception {
        TestClient machine = new TestClient(SharedApiServer.server()::handle, new Credentials(null, workersToken()));
        KeyWithCertificate first = clientCertificate("w7", machine);
        KeyWithCertificate renewed = clientCertificate("w7", as(first));
        assertThat(admin.get(IssuedCertificateKind.PATH + "?fieldSelector=spec.user=system:node:w7")
                        .expect(200)
                        .path("items"))
                .extracting(entry -> entry.at("/spec/requester").asString())
                .containsExactlyInAnyOrder("system:bootstrap:worker", "system:node:w7");

        admin.post(RevocationKind.PATH, Revocation.ofUser("system:node:w7", "").toString())
                .expect(201);

        as(first).get("/api").refused(401, "Unauthorized");
        as(renewed).post(REQUESTS, "{}").refused(401, "Unauthorized");
        // a renewal that was authenticated just before the revocation
        TestClient inFlight = SharedApiServer.client(
                new UserInfo("system:node:w7", "", Set.of("system:nodes", UserInfo.GROUP_AUTHENTICATED), Map.of()));
        assertThatThrownBy(() -> clientCertificate("w7", inFlight)).hasMessageContaining("were revoked");

        // its notBefore is back-dated to before the revocation
        as(clientCertificate("w7", machine)).get("/api").expect(200);
        as(renewed).get("/api").refused(401, "Unauthorized");
    }

    private static KeyWithCertificate clientCertificate(String node, TestClient requester) throws Exception {
        return CertificateRequestWithKey.of(NodeCertificateType.CLIENT, node, List.of())
                .place(new Asking(requester), Duration.ofMinutes(1));
    }

    /** Asks over the real API, and remembers the name of the first request. */
    private static final class Asking implements CertificateRequestWithKey.Requests {
        private final TestClient client;
        private String first = "";

        Asking(TestClient client) {
            this.client = client;
        }

        @Override
        public JsonNode create(JsonNode request) {
            JsonNode made = client.post(REQUESTS, request.toString()).expect(201);
            first = first.isEmpty() ? made.at("/metadata/name").asString() : first;
            return made;
        }

        @Override
        public Optional<JsonNode> get(String name) {
            return Optional.of(client.get(REQUESTS + "/" + name).expect(200));
        }
    }

    private static TestClient as(KeyWithCertificate signed) throws Exception {
        return new TestClient(SharedApiServer.server()::handle, new Credentials(parse(signed.certificate()), null));
    }

    private static X509Certificate parse(String pem) throws Exception {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    /** As `nakhoda token --worker` makes it. */
    private String workersToken() {
        String secrets = "/api/v1/namespaces/kube-system/secrets";
        admin.delete(secrets + "/bootstrap-token-worker");
        admin.post(
                        secrets,
                        "{metadata: {name: bootstrap-token-worker}, type: bootstrap.kubernetes.io/token, stringData: {"
                                + "token-id: worker, token-secret: 0123456789abcdef,"
                                + " usage-bootstrap-authentication: 'true',"
                                + " auth-extra-groups: 'system:bootstrappers:nakhoda:workers'}}")
                .expect(201);
        return "worker.0123456789abcdef";
    }

    @Test
    void nobodySignsWithoutAnApproval() throws Exception {
        create("open", "kubernetes.io/kube-apiserver-client", "CN=open", "client auth", 3600);
        create("later", "kubernetes.io/kube-apiserver-client", "CN=later", "client auth", 3600);

        approve("later");

        eventually(() -> !certificate("later").isEmpty());
        assertThat(certificate("open")).isEmpty();
    }

    private void create(String name, String signer, String subject, String usage, int seconds) throws Exception {
        KeyPair pair = keys();
        byte[] request = new JcaPKCS10CertificationRequestBuilder(new X500Name(subject), pair.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()))
                .getEncoded();
        String encoded = Base64.getEncoder()
                .encodeToString(pem("CERTIFICATE REQUEST", request).getBytes(StandardCharsets.US_ASCII));
        admin.post(
                        REQUESTS,
                        "{metadata: {name: " + name + "}, spec: {signerName: " + signer + ", expirationSeconds: "
                                + seconds + ", usages: [digital signature, " + usage + "], request: " + encoded + "}}")
                .expect(201);
    }

    private void approve(String name) {
        admin.merge(
                        REQUESTS + "/" + name + "/approval",
                        "{status: {conditions: [{type: Approved, status: 'True', reason: Checked, message: fine}]}}")
                .expect(200);
    }

    private String certificate(String name) {
        JsonNode request = admin.get(REQUESTS + "/" + name).json();
        return request.at("/status/certificate").asString("");
    }

    private String text(String name) {
        return admin.get(REQUESTS + "/" + name).text();
    }

    private static KeyPair keys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    private static String pem(String type, byte[] der) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + type
                + "-----\n";
    }

    private static void eventually(BooleanSupplier condition) {
        Instant end = Instant.now().plus(Duration.ofSeconds(60));
        while (!condition.getAsBoolean()) {
            assertThat(Instant.now()).as("the condition did not come true").isBefore(end);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }
}
