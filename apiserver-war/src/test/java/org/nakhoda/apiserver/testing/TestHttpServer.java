package org.nakhoda.apiserver.testing;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.nakhoda.apiserver.proxy.TestPki;
import org.nakhoda.apiserver.transport.http.HttpRequestHandler;
import org.nakhoda.apiserver.transport.http.HttpToApiAdapter;
import org.nakhoda.apiserver.transport.netty.NettyHttpServer;
import org.nakhoda.apiserver.transport.netty.ServerTlsContext;
import org.nakhoda.apiserver.transport.netty.TransportLimits;

/** A port of the {@link SharedApiServer}, and the clients that reach it. */
public final class TestHttpServer implements AutoCloseable {
    private static final HttpToApiAdapter API = new HttpToApiAdapter(SharedApiServer.server());

    /** Of an account that may do everything. */
    public static final String TOKEN = token();

    public final TestPki pki;
    private final NettyHttpServer door;
    private final SSLContext tls;

    public TestHttpServer() throws IOException, GeneralSecurityException {
        this(TransportLimits.DEFAULT);
    }

    public TestHttpServer(TransportLimits limits) throws IOException, GeneralSecurityException {
        this(limits, UnaryOperator.identity());
    }

    public TestHttpServer(TransportLimits limits, UnaryOperator<ServerTlsContext> changed)
            throws IOException, GeneralSecurityException {
        this(limits, changed, API);
    }

    public TestHttpServer(HttpRequestHandler handler) throws IOException, GeneralSecurityException {
        this(TransportLimits.DEFAULT, UnaryOperator.identity(), new HttpToApiAdapter(handler));
    }

    private TestHttpServer(TransportLimits limits, UnaryOperator<ServerTlsContext> changed, HttpToApiAdapter api)
            throws IOException, GeneralSecurityException {
        pki = new TestPki(SharedApiServer.pki(), false);
        pki.apiServer();
        door = NettyHttpServer.open(
                new InetSocketAddress("127.0.0.1", 0),
                changed.apply(ServerTlsContext.in(SharedApiServer.pki())),
                api,
                limits);
        tls = pki.clientTls();
    }

    private static String token() {
        String namespace = SharedApiServer.namespace();
        SharedApiServer.admin()
                .post("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", """
                {metadata: {name: door}, roleRef: {kind: ClusterRole, name: cluster-admin},
                 subjects: [{kind: ServiceAccount, name: default, namespace: %s}]}""".formatted(namespace))
                .expect(201);
        return SharedApiServer.admin()
                .post(
                        "/api/v1/namespaces/" + namespace + "/serviceaccounts/default/token",
                        "{spec: {expirationSeconds: 86400}}")
                .expect(201)
                .at("/status/token")
                .asString();
    }

    public int port() {
        return door.port();
    }

    public NettyHttpServer.Load load() {
        return door.load();
    }

    public void await(Predicate<NettyHttpServer.Load> wanted) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!wanted.test(door.load())) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("the door stays at " + door.load());
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    public HttpClient client(HttpClient.Version version) {
        return HttpClient.newBuilder().sslContext(tls).version(version).build();
    }

    public HttpRequest.Builder request(String uri) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port() + uri))
                .header("Authorization", "Bearer " + TOKEN);
    }

    public RawHttp1Client http1() throws IOException {
        return new RawHttp1Client(tls, port(), "http/1.1");
    }

    public RawHttp2Client http2(int window) throws IOException {
        return new RawHttp2Client(new RawHttp1Client(tls, port(), "h2"), window);
    }

    @Override
    public void close() {
        door.close();
    }
}
