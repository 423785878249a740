package org.nakhoda.node.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.metrics.MetricRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code /metrics} without authentication, as kube-proxy and CoreDNS do. */
public final class MetricsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsServer.class);

    private final UnauthenticatedHttpServer server = new UnauthenticatedHttpServer();

    /** A port that is taken is only logged. The port is shared, because a DNS process starts before its predecessor ends. */
    public MetricsServer(IpAddress address, int port, Supplier<String> metrics) {
        try {
            server.listen(new InetSocketAddress(address.toInetAddress(), port), true, uri -> respond(uri, metrics));
        } catch (IOException e) {
            LOG.warn("Failed to serve metrics on node-metrics-address {}: {}", address, e.getMessage());
        }
    }

    private static FullHttpResponse respond(String uri, Supplier<String> metrics) {
        if (!new QueryStringDecoder(uri).rawPath().equals("/metrics")) {
            return UnauthenticatedHttpServer.empty(HttpResponseStatus.NOT_FOUND);
        }
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.OK,
                Unpooled.copiedBuffer(metrics.get(), StandardCharsets.UTF_8));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, MetricRegistry.CONTENT_TYPE);
        return response;
    }

    @Override
    public void close() {
        server.close();
    }
}
