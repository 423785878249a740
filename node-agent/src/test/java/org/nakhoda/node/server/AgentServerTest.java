package org.nakhoda.node.server;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authentication.UserInfoBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.util.SelfSignedCertificate;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.component.ComponentPages;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.budget.UnauthenticatedConnectionLimit;
import org.nakhoda.node.cgroup.CgroupStatsReader;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.probe.ProbeCounters;
import org.nakhoda.node.runtime.PodRuntimeStateReader;
import org.nakhoda.node.stats.AgentMetrics;
import org.nakhoda.node.stats.StatsEndpoints;
import org.nakhoda.node.volume.CsiMountedVolumes;
import org.nakhoda.node.volume.PodDirectoryLayout;

/** Asks the agent's real server, which has no pods and no runtime, as a client without a certificate. */
class AgentServerTest {
    private static final String CLIENT_CA = "CN=client-ca";
    private static final PodLookup NO_PODS = new PodLookup() {
        @Override
        public Optional<Pod> find(String namespace, String name) {
            return Optional.empty();
        }

        @Override
        public Collection<Pod> all() {
            return List.of();
        }
    };

    /** Only one token is anybody's, and its owner may read all figures. */
    private static final TokenAuthorizer.Reviews REVIEWS = new TokenAuthorizer.Reviews() {
        @Override
        public Optional<UserInfo> owner(String token) {
            return token.equals("good")
                    ? Optional.of(
                            new UserInfoBuilder().withUsername("prometheus").build())
                    : Optional.empty();
        }

        @Override
        public boolean mayGet(UserInfo user, String subresource) {
            return subresource.equals("metrics");
        }
    };

    private final ExecutorService executor = Executors.newCachedThreadPool();

    private final Map<String, Revocation> revocations = new ConcurrentHashMap<>();
    private final RevokedCertificateGuard certificates = new RevokedCertificateGuard(new Revocation.Lookup() {
        @Override
        public Optional<Revocation> revocation(String name) {
            return Optional.ofNullable(revocations.get(name));
        }

        @Override
        public Optional<IssuedCertificate> issued(String serialNumber) {
            return Optional.empty();
        }
    });

    @TempDir
    private Path folder;

    private KeyPair caKeys;
    private SelfSignedCertificate certificate;
    private CriClient cri;
    private StatsEndpoints figures;
    private AgentServer server;
    private int port;

    @BeforeEach
    void start() throws Exception {
        certificate = new SelfSignedCertificate("localhost");
        cri = new CriClient(folder.resolve("runtime.sock"), executor);
        InstantSource clock = InstantSource.system();
        figures = new StatsEndpoints(
                new StatsEndpoints.Sources(
                        cri,
                        CgroupStatsReader.at(folder),
                        new PodCgroups(folder, "", false),
                        PodDirectoryLayout.under(folder),
                        List::of,
                        new ProbeCounters(),
                        CsiMountedVolumes.NONE,
                        new AgentMetrics(new OperationMetrics(), new MetricRegistry(), Map::of, Map::of)),
                "worker-1",
                clock);
        PodRuntimeStateReader reader = new PodRuntimeStateReader(cri);
        Path file = certificate.certificate().toPath();
        caKeys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        Path ca = Files.writeString(
                folder.resolve("ca.crt"),
                Pem.encode(Pem.CERTIFICATE, signed(CLIENT_CA, caKeys, true).getEncoded()));
        server = new AgentServer(
                new AgentServer.Identity(file, certificate.privateKey().toPath(), ca),
                new TokenAuthorizer(REVIEWS, clock),
                certificates,
                new NodeAndPodInfoEndpoints(
                        NO_PODS,
                        new ContainerLogsEndpoint(NO_PODS, null, reader, cri, clock),
                        figures,
                        new SystemLogsEndpoint(false, file, file),
                        new CheckpointEndpoint(NO_PODS, reader, cri, file, clock),
                        new RunningPodsEndpoint(cri),
                        "{}",
                        new ComponentPages(
                                Settings.of(Map.of(
                                        "data-dir",
                                        folder.toString(),
                                        "node-name",
                                        "worker-1",
                                        "node-address",
                                        "192.0.2.1")),
                                "v1",
                                clock),
                        new KubernetesSerialization()),
                new StreamingEndpoints(NO_PODS, reader, cri),
                executor);
        certificates.update();
        port = server.start(0);
    }

    @AfterEach
    void stop() {
        server.close();
        figures.close();
        cri.close();
        certificate.delete();
        executor.shutdownNow();
    }

    private HttpResponse<String> get(String path, String token) throws Exception {
        return get(path, token, null);
    }

    private X509Certificate signed(String subject, KeyPair keys, boolean ca) throws Exception {
        X509Certificate like = certificate.cert();
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                new X500Name(CLIENT_CA),
                                BigInteger.TWO,
                                like.getNotBefore(),
                                like.getNotAfter(),
                                new X500Name(subject),
                                keys.getPublic())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(ca))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(caKeys.getPrivate())));
    }

    /** A client certificate of the CA that the server trusts. */
    private KeyManager[] client(String subject) throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        X509Certificate signed = signed(subject, keys, false);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("client", keys.getPrivate(), new char[0], new X509Certificate[] {signed});
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    private SSLContext tls() throws Exception {
        return tls(null);
    }

    private SSLContext tls(KeyManager[] client) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("agent", certificate.cert());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(client, trust.getTrustManagers(), null);
        return tls;
    }

    private HttpResponse<String> get(String path, String token, KeyManager[] client) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://localhost:" + port + path));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls(client))
                .build()
                .send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void aTokenThatMayReadFiguresGetsThemAndNothingElse() throws Exception {
        HttpResponse<String> probes = get("/metrics/probes", "good");

        assertThat(probes.statusCode()).isEqualTo(200);
        assertThat(probes.body()).contains("process_start_time_seconds ");
        assertThat(get("/pods", "good").statusCode()).isEqualTo(403);
        assertThat(get("/exec/shop/cart/web?command=id", "good").statusCode()).isEqualTo(401);
    }

    @Test
    void aCertificateWithASecondCommonNameIsNotTheApiServers() throws Exception {
        String apiServer = "CN=kube-apiserver-kubelet-client";

        assertThat(get("/metrics/probes", "", client(apiServer)).statusCode()).isEqualTo(200);
        assertThat(get("/metrics/probes", "", client("O=system:nodes,CN=system:node:w," + apiServer))
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void aRevokedCertificateGetsNothingAndItsConnectionsAreClosed() throws Exception {
        KeyManager[] admin = client("CN=admin,O=system:masters");
        try (Socket open = tls(admin).getSocketFactory().createSocket("localhost", port)) {
            open.setSoTimeout(30_000);
            open.getOutputStream().write("GET /pods HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(open.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");

            Revocation revocation = new Revocation("2", "", "", Instant.now(), Instant.MAX);
            revocations.put(revocation.name(), revocation);
            certificates.update();

            open.getInputStream().readAllBytes(); // returns when the agent has closed the connection
        }
        assertThat(get("/pods", "", admin).statusCode()).isEqualTo(401);
    }

    @Test
    void whoHasNeitherCertificateNorTokenGetsNothing() throws Exception {
        assertThat(get("/metrics/probes", "").statusCode()).isEqualTo(401);
        assertThat(get("/metrics/probes", "stolen").statusCode()).isEqualTo(401);
        assertThat(get("/healthz", "").statusCode()).isEqualTo(401);
    }

    @Test
    void whoConnectsAfterARenewalIsShownTheNewCertificate() throws Exception {
        SelfSignedCertificate next = new SelfSignedCertificate("localhost");
        Files.copy(next.certificate().toPath(), certificate.certificate().toPath(), REPLACE_EXISTING);
        Files.copy(next.privateKey().toPath(), certificate.privateKey().toPath(), REPLACE_EXISTING);
        assertThat(get("/healthz", "").statusCode()).isEqualTo(401);

        server.renewed();

        assertThatThrownBy(() -> get("/healthz", "")).isInstanceOf(SSLHandshakeException.class);
        next.delete();
    }

    @Test
    @Timeout(120)
    void a_replaced_client_ca_is_used_without_a_restart() throws Exception {
        KeyManager[] before = client("CN=admin,O=system:masters");
        caKeys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        KeyManager[] after = client("CN=admin,O=system:masters");

        Files.writeString(
                folder.resolve("ca.crt"),
                Pem.encode(Pem.CERTIFICATE, signed(CLIENT_CA, caKeys, true).getEncoded()));

        while (!isAccepted(after)) {
            Thread.sleep(100);
        }
        assertThat(isAccepted(before)).isFalse();
    }

    private boolean isAccepted(KeyManager[] client) throws Exception {
        try {
            return get("/statusz", "", client).body().startsWith("kubelet statusz");
        } catch (IOException e) {
            return false;
        }
    }

    private String send(String requests) throws Exception {
        try (Socket socket = tls().getSocketFactory().createSocket("localhost", port)) {
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    @Timeout(120)
    void aMalformedRequestOrALargeBodyIsRejectedBeforeAuthentication() throws Exception {
        assertThat(send("GET /%zz HTTP/1.1\r\nConnection: close\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(send("POST /metrics HTTP/1.1\r\nConnection: close\r\nContent-Length: 100000\r\n\r\n"))
                .startsWith("HTTP/1.1 413");
    }

    @Test
    @Timeout(120)
    void tooManyAnonymousConnectionsCloseTheOldestAndAMonitorStillGetsThrough() throws Exception {
        List<Socket> sockets = new ArrayList<>();
        try (SSLSocket oldest = (SSLSocket) tls().getSocketFactory().createSocket("localhost", port)) {
            oldest.startHandshake();
            for (int i = 0; i < UnauthenticatedConnectionLimit.MAX; i++) {
                sockets.add(new Socket("localhost", port));
            }

            assertThat(oldest.getInputStream().read()).isEqualTo(-1);
            assertThat(get("/metrics/probes", "good").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void aClientThatPipelinesGetsOneThreadAndIsDisconnected() {
        List<Runnable> threads = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new AgentRequestDispatcher(
                new UnauthenticatedConnectionLimit(), new StreamLimits(), null, null, null, null, threads::add));

        for (int i = 0; i < 100 && channel.isOpen(); i++) {
            channel.writeInbound(new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/metrics"));
        }

        assertThat(threads).hasSize(1);
        assertThat(channel.isOpen()).isFalse();
    }
}
