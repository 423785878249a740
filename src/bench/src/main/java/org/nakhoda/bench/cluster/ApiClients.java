package org.nakhoda.bench.cluster;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.TrustManager;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.bench.measure.RequestStats;
import org.nakhoda.host.certificate.KeyWithCertificate;

/** Creates the clients of one cluster, which share a few event loops. Closing this closes all of them. */
final class ApiClients implements AutoCloseable {
    private final List<URI> servers;
    private final AtomicInteger turn = new AtomicInteger();
    private final TrustManager trust;
    private final boolean verifyHost;
    private final RequestStats stats;
    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(Runtime.getRuntime().availableProcessors(), NioIoHandler.newFactory());

    /** @param servers connections go to these in turn */
    ApiClients(Config kubeconfig, List<URI> servers, RequestStats stats) throws IOException, GeneralSecurityException {
        this.servers = servers;
        this.trust = SSLUtils.trustManagers(kubeconfig)[0];
        this.verifyHost = !kubeconfig.isDisableHostnameVerification();
        this.stats = stats;
    }

    ApiClient withToken(String token) throws IOException {
        return client(SslContextBuilder.forClient(), token);
    }

    ApiClient withCertificate(KeyWithCertificate identity) throws IOException, GeneralSecurityException {
        return client(
                SslContextBuilder.forClient().keyManager(identity.key(), Pem.certificates(identity.certificate())),
                null);
    }

    private ApiClient client(SslContextBuilder tls, String token) throws IOException {
        tls.trustManager(trust)
                .endpointIdentificationAlgorithm(verifyHost ? "HTTPS" : null)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2));
        EventLoop loop = loops.next();
        return new ApiClient(loop, new ApiConnection(loop, this::nextServer, tls.build(), token), stats);
    }

    private URI nextServer() {
        return servers.get(turn.getAndIncrement() % servers.size());
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
