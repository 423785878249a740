package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.function.Supplier;
import org.nakhoda.apiserver.transport.http.HttpApi;
import org.nakhoda.apiserver.transport.http.HttpRequestHandler;
import org.nakhoda.apiserver.transport.http.JaxRsDispatcher;
import org.nakhoda.apiserver.transport.netty.NettyHttpServer;
import org.nakhoda.apiserver.transport.netty.ServerTlsContext;
import org.nakhoda.apiserver.transport.netty.TransportLimits;
import org.nakhoda.config.settings.Settings;

/** The entry point for HTTP: the JAX-RS application, and the API's own port in front of it. */
public record HttpFrontend(HttpApi api, ServerTlsContext identity, NettyHttpServer door) implements AutoCloseable {
    static HttpFrontend open(Settings settings, HttpRequestHandler behind, Supplier<JaxRsDispatcher> jaxRs)
            throws IOException, GeneralSecurityException {
        ServerTlsContext identity = ServerTlsContext.in(settings.dataDir().resolve("pki"));
        HttpApi api = new HttpApi(behind, jaxRs.get());
        try {
            InetSocketAddress address = new InetSocketAddress(settings.apiAddress(), settings.apiPort());
            return new HttpFrontend(
                    api, identity, NettyHttpServer.open(address, identity, api, TransportLimits.DEFAULT));
        } catch (IOException | RuntimeException e) {
            api.close();
            throw e;
        }
    }

    @Override
    public void close() {
        ShutdownSequence.all(door, api);
    }
}
