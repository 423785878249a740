package org.nakhoda.apiserver.security.revocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.TestControllerManager.eventually;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.IssuedCertificateKind;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.apiserver.proxy.TestPki;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.testing.ConsoleClient;
import org.nakhoda.apiserver.testing.HaApiServers;
import org.nakhoda.apiserver.testing.ProxiedNodes;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.WatchReader;
import org.nakhoda.apiserver.transport.http.HttpToApiAdapter;
import org.nakhoda.apiserver.transport.netty.NettyHttpServer;
import org.nakhoda.apiserver.transport.netty.ServerTlsContext;
import org.nakhoda.apiserver.transport.netty.TransportLimits;
import org.nakhoda.config.datadir.PrivateFiles;
import tools.jackson.databind.JsonNode;

/** Revoked certificates at the TLS ports of two masters. */
@Timeout(120)
class CertificateRevocationTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String END_OF_CHUNKS = "0\r\n\r\n";

    private static HaApiServers cluster;
    private static TestPki pki;
    private static NettyHttpServer leaderPort;
    private static NettyHttpServer followerPort;

    private final HaApiServers.Node leader = cluster.node("a");
    private final HaApiServers.Node follower = cluster.node("b");
    private final TestClient admin = follower.admin();

    @BeforeAll
    static void start() throws Exception {
        cluster = new HaApiServers();
        Path directory = cluster.node("a").folder().resolve("pki");
        pki = new TestPki(directory, false);
        pki.apiServer();
        leaderPort = listen(cluster.node("a"), directory);
        followerPort = listen(cluster.node("b"), directory);
    }

    private static NettyHttpServer listen(HaApiServers.Node node, Path directory) throws Exception {
        return NettyHttpServer.open(
                new InetSocketAddress("127.0.0.1", 0),
                ServerTlsContext.in(directory),
                new HttpToApiAdapter(node.server),
                TransportLimits.DEFAULT);
    }

    @AfterAll
    static void stop() {
        leaderPort.close();
        followerPort.close();
        cluster.close();
    }

    @Test
    void a_revoked_certificate_is_rejected_on_open_connections_of_every_master_until_the_revocation_is_deleted()
            throws Exception {
        X509Certificate other = pki.client(subject("ann"), "ca");
        X509Certificate lost = pki.client(subject("ann"), "ca");
        try (RawHttp1Client atLeader = connect("ann", leaderPort);
                RawHttp1Client atFollower = connect("ann", followerPort)) {
            for (RawHttp1Client client : List.of(atLeader, atFollower)) {
                assertThat(get(client, "/api", "").answer()).startsWith("HTTP/1.1 200");
            }

            JsonNode revocation =
                    admin.post(RevocationKind.PATH, bySerial(lost)).expect(201);

            for (RawHttp1Client client : List.of(atLeader, atFollower)) {
                assertThat(get(client, "/api", "").answer()).startsWith("HTTP/1.1 401");
                assertThat(get(client, "/api/v1/namespaces/default", "").answer())
                        .startsWith("HTTP/1.1 401");
            }
            as(other, follower).get("/api").expect(200);
            admin.delete(RevocationKind.PATH + "/" + ColumnFactories.name(revocation))
                    .expect(200);
            assertThat(get(atFollower, "/api", "").answer()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void watches_web_sockets_and_live_views_end_on_every_master() throws Exception {
        pki.client(subject("bob"), "ca");
        for (NettyHttpServer port : List.of(leaderPort, followerPort)) {
            try (RawHttp1Client watch = connect("bob", port);
                    RawHttp1Client socket = connect("bob", port);
                    RawHttp1Client view = connect("bob", port)) {
                String none = MAPS + "?watch=true&labelSelector=none";
                assertThat(get(watch, none, "Connection: close\r\n").head()).startsWith("HTTP/1.1 200");
                assertThat(get(socket, none, RawHttp1Client.WEBSOCKET).head()).startsWith("HTTP/1.1 101");
                assertThat(get(
                                        view,
                                        "/nakhoda/views/rows?version=v1&resource=configmaps&watch=true",
                                        "Connection: close\r\n")
                                .head())
                        .startsWith("HTTP/1.1 200");

                admin.post(RevocationKind.PATH, byUser("bob")).expect(201);

                assertThat(watch.rest()).isEqualTo(END_OF_CHUNKS);
                assertThat(socket.message()).startsWith("8:");
                assertThat(view.rest()).endsWith(END_OF_CHUNKS);
                admin.delete(RevocationKind.PATH + "/" + Revocation.nameOfUser("bob"))
                        .expect(200);
            }
        }
    }

    @Test
    void an_exec_session_ends_at_the_client_and_at_the_agent() throws Exception {
        try (ProxiedNodes nodes = new ProxiedNodes()) {
            X509Certificate certificate = nodes.door.pki.client(subject("eve"), "ca");
            try (RawHttp1Client client =
                    new RawHttp1Client(nodes.door.pki.tlsOf(subject("eve"), "ca"), nodes.door.port(), "http/1.1")) {
                get(
                        client,
                        nodes.pod("echo/exec?container=a&stdin=true&stdout=true&command=cat"),
                        "Connection: Upgrade\r\nUpgrade: SPDY/3.1\r\n");
                assertThat(client.head()).startsWith("HTTP/1.1 101");

                SharedApiServer.admin()
                        .post(RevocationKind.PATH, bySerial(certificate))
                        .expect(201);

                assertThat(client.rest()).isEmpty();
                assertThat(nodes.agent.endings.take()).isEqualTo("client");
            }
        }
    }

    @Test
    void the_leader_rejects_a_write_that_a_follower_accepted_before_the_revocation() throws Exception {
        X509Certificate certificate = pki.client(subject("cy"), "ca");
        leader.way = () ->
                leader.admin().post(RevocationKind.PATH, bySerial(certificate)).expect(201);
        try {
            as(certificate, follower).post(MAPS, "{metadata: {name: late}}").refused(401, "Unauthorized");
        } finally {
            leader.way = () -> {};
        }
        admin.get(MAPS + "/late").refused(404, "NotFound");
    }

    @Test
    void console_sessions_their_streams_and_tickets_end_with_the_certificate() throws Exception {
        X509Certificate certificate = pki.client(subject("di"), "ca");
        ConsoleClient browser = new ConsoleClient(follower.server);
        browser.logIn(ticket(certificate)).expect(200);
        String unused = ticket(certificate);
        assertThat(browser.user()).isEqualTo("di");
        ApiResponse response = browser.open(MAPS + "?watch=true&labelSelector=none");
        try (WatchReader watch = new WatchReader(((ApiResponse.Body.Frames) response.body()).source())) {
            admin.post(RevocationKind.PATH, bySerial(certificate)).expect(201);

            assertThat(browser.user()).isEmpty();
            assertThat(browser.at(leader.server).user()).isEmpty();
            assertThat(watch.next()).isNull();
            new ConsoleClient(leader.server).logIn(unused).refused(401, "Unauthorized");
        }
    }

    private String ticket(X509Certificate certificate) {
        return "{ticket: '"
                + as(certificate, leader)
                        .post("/console/api/tickets", "{}")
                        .expect(201)
                        .path("ticket")
                        .asString() + "'}";
    }

    @Test
    void nodes_and_tenants_cannot_write_revocations_or_the_inventory() throws Exception {
        admin.post(
                        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                        "{metadata: {name: t}, roleRef: {kind: ClusterRole, name: admin}, subjects: [{kind: User, name: tenant}]}")
                .expect(201);
        for (String subject : List.of("CN=system:node:w,O=system:nodes", "CN=tenant")) {
            TestClient client = as(pki.client(subject, "ca"), follower);
            for (String path : List.of(RevocationKind.PATH, IssuedCertificateKind.PATH)) {
                client.post(path, byUser("ann")).refused(403, "Forbidden");
                client.merge(path + "/a", "{}").refused(403, "Forbidden");
                client.delete(path + "/a").refused(403, "Forbidden");
            }
        }
    }

    @Test
    void expired_revocations_and_entries_are_deleted() throws Exception {
        Instant past = Instant.now().minusSeconds(1);
        try (HaApiServers own = new HaApiServers()) {
            TestClient client = own.node("a").admin();
            client.post(
                            RevocationKind.PATH,
                            Revocation.ofSerial("a1", Optional.of(past), "").toString())
                    .expect(201);
            client.post(
                            RevocationKind.PATH,
                            Revocation.ofSerial("a2", Optional.empty(), "").toString())
                    .expect(201);
            client.post(
                            IssuedCertificateKind.PATH,
                            new IssuedCertificate("a1", "ann", List.of(), past, past, "", "", "", false)
                                    .json()
                                    .toString())
                    .expect(201);

            own.lead("b", 2);

            eventually(
                    "the revocation is deleted",
                    () -> client.get(RevocationKind.PATH + "/serial-a1").status() == 404);
            eventually(
                    "the entry is deleted",
                    () -> client.get(IssuedCertificateKind.PATH + "/a1").status() == 404);
            client.get(RevocationKind.PATH + "/serial-a2").expect(200);
        }
    }

    @Test
    void certificates_of_a_master_are_protected_while_it_uses_them_and_revoked_when_it_is_removed() throws Exception {
        try (HaApiServers own = new HaApiServers()) {
            HaApiServers.Node first = own.node("a");
            HaApiServers.Node second = own.node("b");
            TestClient client = first.admin();
            X509Certificate replaced = installAdmin(second);
            second.server.recordLocalCertificates();
            awaitInUse(client, replaced, true);
            awaitInUse(client, second.certificate, true);

            client.post(RevocationKind.PATH, bySerial(replaced))
                    .refused(403, "Forbidden", "the master b uses this certificate as pki/admin.crt");
            client.post(RevocationKind.PATH, bySerial(second.certificate))
                    .refused(403, "Forbidden", "nakhoda masters remove b");
            client.post(RevocationKind.PATH, byUser("nakhoda:master:b")).refused(422, "Invalid", "spec.user");
            client.post(RevocationKind.PATH, byUser("kubernetes-admin")).expect(201);
            as(replaced, first).get("/api").expect(200);

            X509Certificate current = installAdmin(second);
            awaitInUse(client, replaced, false);
            as(replaced, first).get("/api").refused(401, "Unauthorized");
            as(current, first).get("/api").expect(200);

            X509Certificate unrecorded = HaApiServers.certificate("CN=nakhoda:master:b", "masters-ca");
            as(unrecorded, first).get("/api").expect(200);
            try (WatchReader watch =
                    new WatchReader(as(current, first).watch(MAPS + "?watch=true&labelSelector=none"))) {
                client.delete("/apis/nakhoda.org/v1/masters/b").expect(200);

                for (X509Certificate certificate : List.of(current, second.certificate, unrecorded)) {
                    as(certificate, first).get("/api").refused(401, "Unauthorized");
                }
                assertThat(watch.next()).isNull();
                second.admin().post(MAPS, "{metadata: {name: forwarded}}").refused(401, "Unauthorized");
            }
        }
    }

    private static X509Certificate installAdmin(HaApiServers.Node node) throws Exception {
        X509Certificate certificate = pki.client(subject("kubernetes-admin"), "ca");
        PrivateFiles.write(
                node.folder().resolve("pki/admin.crt"), Pem.encode(Pem.CERTIFICATE, certificate.getEncoded()));
        return certificate;
    }

    private static void awaitInUse(TestClient client, X509Certificate certificate, boolean inUse) {
        String path = IssuedCertificateKind.PATH + "/" + CertificateId.serialNumber(certificate);
        eventually(
                "the inventory has inUse=" + inUse,
                () -> client.get(path).json().at("/spec/inUse").asBoolean(false) == inUse);
    }

    private static String subject(String user) {
        return "CN=" + user + ",O=system:masters";
    }

    private static String bySerial(X509Certificate certificate) {
        return Revocation.ofSerial(CertificateId.serialNumber(certificate), Optional.empty(), "")
                .toString();
    }

    private static String byUser(String user) {
        return Revocation.ofUser(user, "").toString();
    }

    private static TestClient as(X509Certificate certificate, HaApiServers.Node node) {
        return node.client(new Credentials(certificate, null));
    }

    private static RawHttp1Client connect(String user, NettyHttpServer port) throws Exception {
        return new RawHttp1Client(pki.tlsOf(subject(user), "ca"), port.port(), "http/1.1");
    }

    private static RawHttp1Client get(RawHttp1Client client, String uri, String headers) throws IOException {
        return client.send("GET " + uri + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n");
    }
}
