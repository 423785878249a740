package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import org.nakhoda.apiserver.transport.http.HttpRequestHandler;
import org.nakhoda.apiserver.transport.http.HttpToApiAdapter;
import org.nakhoda.apiserver.transport.netty.NettyHttpServer;
import org.nakhoda.apiserver.transport.netty.ServerTlsContext;
import org.nakhoda.apiserver.transport.netty.TransportLimits;
import org.nakhoda.config.settings.Settings;

/** The API's own port, and the translation from HTTP that the servlet shares with it. */
public record HttpFrontend(
        HttpToApiAdapter api, ServerTlsContext identity, NettyHttpServer netty, AutoCloseable metricsPorts)
        implements AutoCloseable {
    static HttpFrontend open(Settings settings, HttpRequestHandler handler)
            throws IOException, GeneralSecurityException {
        ServerTlsContext identity = ServerTlsContext.in(settings.dataDir().resolve("pki"));
        HttpToApiAdapter api = new HttpToApiAdapter(handler);
        InetSocketAddress address = new InetSocketAddress(settings.apiAddress(), settings.apiPort());
        return new HttpFrontend(
                api,
                identity,
                NettyHttpServer.open(address, identity, api, TransportLimits.DEFAULT),
                new ComponentMetricsPorts(settings, identity, handler));
    }

    @Override
    public void close() {
        ShutdownSequence.all(metricsPorts, netty);
    }
}
