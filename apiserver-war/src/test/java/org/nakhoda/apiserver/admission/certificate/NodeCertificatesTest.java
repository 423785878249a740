package org.nakhoda.apiserver.admission.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.apiserver.proxy.TestCertificates;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.testing.CsrFixtures;
import org.nakhoda.apiserver.testing.HaApiServers;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.transport.invm.InVmControlPlane;
import org.nakhoda.client.certificate.JoinTokenNodeGroup;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.controllers.ControllerManager;
import org.nakhoda.controllers.context.ClusterCa;
import org.nakhoda.controllers.context.ControllerManagerConfig;

/** What nodes and join tokens can have signed in a cluster with the masters a and b, of which b starts as an older release. */
class NodeCertificatesTest {
    private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private static final String KUBELET_CA = "/api/v1/namespaces/kube-public/configmaps/kubelet-serving-ca";
    private static final String TOKEN =
            "CN=system:bootstrap:abcdef,O=system:bootstrappers,O=system:bootstrappers:nakhoda:workers";
    private static final String CLIENT = "kube-apiserver-client-kubelet";
    private static final String SERVING = "kubelet-serving";

    @TempDir
    static Path directory;

    private static HaApiServers cluster;
    private static ControllerManager controllers;
    private static X509Certificate clusterCa;
    private static TestClient admin;

    @BeforeAll
    static void start() throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        char[] password = "test".toCharArray();
        new TestCertificates(keys, password).authority("ca", "CN=cluster-ca", "");
        clusterCa = (X509Certificate) keys.getCertificate("ca");
        Path certificate =
                Files.writeString(directory.resolve("ca.crt"), Pem.encode(Pem.CERTIFICATE, clusterCa.getEncoded()));
        Path key = Files.writeString(
                directory.resolve("ca.key"),
                Pem.encode(Pem.PRIVATE_KEY, keys.getKey("ca", password).getEncoded()));
        cluster = new HaApiServers();
        cluster.masters.outdated(Set.of("b"));
        admin = cluster.node("a").admin();
        controllers = new ControllerManager(
                new InVmControlPlane(cluster.node("a").server::handle, () -> true, SharedApiServer.executor()),
                SharedApiServer.executor(),
                InstantSource.system(),
                ReconcileObserver.NONE,
                new ControllerManagerConfig(
                        Optional.empty(), Optional.empty(), Optional.of(ClusterCa.load(certificate, key))));
        controllers.followLeadership();
    }

    @AfterAll
    static void stop() {
        controllers.close();
        cluster.close();
    }

    @Test
    void servingCertificatesComeFromTheKubeletCaOnceAllMastersTrustIt() throws Exception {
        TestClient node = register("w1", "10.0.0.7");
        issued(request(node, SERVING, subject("w1"), address("10.0.0.7"))).verify(clusterCa.getPublicKey());
        node.get(KUBELET_CA).expect(404);

        cluster.masters.outdated(Set.of());
        X509Certificate serving = issued(request(node, SERVING, subject("w1"), address("10.0.0.7")));
        // wakes the publisher before its next check
        admin.merge("/api/v1/namespaces/kube-public", "{metadata: {labels: {a: b}}}")
                .expect(200);
        eventually(() -> node.get(KUBELET_CA).status() == 200);

        X509Certificate published = Pem.certificate(
                node.get(KUBELET_CA).json().path("data").path("ca.crt").asString());
        serving.verify(published.getPublicKey());
        assertThatThrownBy(() -> serving.verify(clusterCa.getPublicKey())).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void aNodeGetsNoServingCertificateForTheApiOrAnotherNode() throws Exception {
        register("w3", "10.0.0.9");
        TestClient node = register("w2", "kubernetes.default.svc", "10.96.0.1", "b", "10.0.0.9");
        X500Name subject = subject("w2");

        pending(
                request(node, SERVING, subject, names(new GeneralName(GeneralName.dNSName, "kubernetes.default.svc"))),
                "Services");
        pending(request(node, SERVING, subject, address("10.96.0.1")), "10.96.0.1 is reserved for Services");
        pending(request(node, SERVING, subject, names(new GeneralName(GeneralName.dNSName, "b"))), "the master b");
        pending(request(node, SERVING, subject, address("10.0.0.9")), "the node w3");
    }

    @Test
    void aJoinTokenGetsNeitherAMastersIdentityNorThatOfAReadyNode() throws Exception {
        TestClient token = as(TOKEN);
        TestClient node = register("w4", "10.0.0.10");
        node.merge("/api/v1/nodes/w4/status", "{status: {conditions: [{type: Ready, status: 'True'}]}}")
                .expect(200);
        issued(request(node, SERVING, subject("w4"), address("10.0.0.10")));

        denied(request(token, CLIENT, subject("b")), "b is the name of a master");
        denied(request(token, CLIENT, subject("w4")), "w4 exists and is ready");
        denied(request(tokenFor("w4"), CLIENT, subject("w4")), "w4 exists and is ready");
        pending(request(admin, CLIENT, subject("w4")), "w4 exists and is ready");
        issued(request(node, CLIENT, subject("w4")));
        issued(request(token, CLIENT, subject("new")));
    }

    @Test
    void onlyATokenForItsNameReplacesANodeThatIsNotReady() throws Exception {
        TestClient node = register("w6.example", "10.0.0.12");
        // once this is issued, the controllers know the Node
        issued(request(node, SERVING, subject("w6.example"), address("10.0.0.12")));

        denied(request(as(TOKEN), CLIENT, subject("w6.example")), "--for-node w6.example");
        denied(request(tokenFor("w7"), CLIENT, subject("w6.example")), "restricted to a node name other than");
        TestClient bound = tokenFor("w6.example");
        denied(request(bound, CLIENT, subject("unused")), "restricted to a node name other than");
        denied(request(bound, CLIENT, subject("w6:example")), "not a valid DNS subdomain");
        issued(request(bound, CLIENT, subject("w6.example")));
    }

    @Test
    void aNodesCertificateHasOnlyWhatWasChecked() throws Exception {
        TestClient node = register("w5", "10.0.0.11");

        X509Certificate issued = issued(request(
                node,
                SERVING,
                new X500Name("O=system:nodes+OU=x,CN=system:node:w5,L=y"),
                names(new GeneralName(GeneralName.iPAddress, "10.0.0.11"), new GeneralName(new X500Name("CN=x"))),
                new Extension(Extension.basicConstraints, true, new BasicConstraints(true).getEncoded())));

        assertThat(Subject.of(issued)).isEqualTo(Subject.ofNode("w5"));
        assertThat(issued.getSubjectAlternativeNames()).containsExactly(List.of(GeneralName.iPAddress, "10.0.0.11"));
        assertThat(issued.getBasicConstraints()).isEqualTo(-1);
    }

    @Test
    void aGroupThatLooksLikeAnEncodedValueStaysText() throws Exception {
        String encodedMasters = "#0c0e73797374656d3a6d617374657273";
        X500Name subject = new X500NameBuilder()
                .addRDN(BCStyle.OU, "unit")
                .addRDN(BCStyle.O, new DERUTF8String(encodedMasters))
                .addRDN(BCStyle.CN, "jane")
                .build();
        String name = request(admin, "kube-apiserver-client", subject);
        admin.merge(REQUESTS + "/" + name + "/approval", "{status: {conditions: [{type: Approved, status: 'True'}]}}")
                .expect(200);

        assertThat(Subject.of(issued(name)))
                .isEqualTo(new Subject(
                        "jane", List.of(encodedMasters), List.of(new Subject.Attribute(BCStyle.OU.getId(), "unit"))));
    }

    private static TestClient as(String subject) {
        return cluster.node("a").client(new Credentials(HaApiServers.certificate(subject, "ca"), null));
    }

    private static TestClient tokenFor(String node) {
        return as(TOKEN + ",O=" + JoinTokenNodeGroup.of(node));
    }

    private static TestClient register(String name, String... addresses) {
        TestClient node = as("CN=system:node:" + name + ",O=system:nodes");
        List<String> claimed = List.of(addresses).stream()
                .map(address -> "{type: " + (address.startsWith("10.") ? "InternalIP" : "InternalDNS") + ", address: "
                        + address + "}")
                .toList();
        node.post("/api/v1/nodes", "{metadata: {name: " + name + "}, status: {addresses: " + claimed + "}}")
                .expect(201);
        return node;
    }

    private static X500Name subject(String node) {
        return new X500Name("O=system:nodes,CN=system:node:" + node);
    }

    private static Extension address(String address) throws Exception {
        return names(new GeneralName(GeneralName.iPAddress, address));
    }

    private static Extension names(GeneralName... names) throws Exception {
        return new Extension(Extension.subjectAlternativeName, false, new GeneralNames(names).getEncoded());
    }

    /** @return the request's name */
    private static String request(TestClient sender, String signer, X500Name subject, Extension... extensions)
            throws Exception {
        return sender.post(
                        REQUESTS,
                        "{metadata: {generateName: csr-}, spec: {signerName: kubernetes.io/%s, usages: [digital signature, %s auth], request: %s}}"
                                .formatted(
                                        signer,
                                        signer.equals(SERVING) ? "server" : "client",
                                        CsrFixtures.field(CsrFixtures.pem(subject, extensions))))
                .expect(201)
                .at("/metadata/name")
                .asString();
    }

    private static X509Certificate issued(String name) throws Exception {
        eventually(() -> admin.get(REQUESTS + "/" + name).json().path("status").has("certificate"));
        return Pem.certificate(Pem.ofField(admin.get(REQUESTS + "/" + name)
                .json()
                .at("/status/certificate")
                .asString()));
    }

    private static void denied(String name, String reason) {
        eventually(() -> admin.get(REQUESTS + "/" + name).json().path("status").has("conditions"));
        assertThat(admin.get(REQUESTS + "/" + name).text())
                .contains("Denied", reason)
                .doesNotContain("Approved");
    }

    private static void pending(String name, String reason) {
        eventually(() -> admin.get("/api/v1/events?fieldSelector=involvedObject.name=" + name)
                .text()
                .contains(reason));
        assertThat(admin.get(REQUESTS + "/" + name).text()).doesNotContain("Approved");
    }

    private static void eventually(BooleanSupplier condition) {
        Instant end = Instant.now().plus(Duration.ofSeconds(60));
        while (!condition.getAsBoolean()) {
            assertThat(Instant.now()).as("the condition did not come true").isBefore(end);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }
}
