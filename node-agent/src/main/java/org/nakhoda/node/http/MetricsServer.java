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
import java.util.Map;
import java.util.function.Supplier;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.metrics.MetricRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code /metrics} and other plain text without authentication, as kube-proxy and CoreDNS do. */
public final class MetricsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsServer.class);

    private final UnauthenticatedHttpServer server = new UnauthenticatedHttpServer();

    /** A port that is taken is only logged. The port is shared, because a DNS process starts before its predecessor ends. */
    public MetricsServer(IpAddress address, int port, Map<String, Supplier<String>> pagesByPath) {
        try {
            server.listen(new InetSocketAddress(address.toInetAddress(), port), true, uri -> respond(uri, pagesByPath));
        } catch (IOException e) {
            LOG.warn("Failed to serve metrics on node-metrics-address {}: {}", address, e.getMessage());
        }
    }

    private static FullHttpResponse respond(String uri, Map<String, Supplier<String>> pagesByPath) {
        Supplier<String> page = pagesByPath.get(new QueryStringDecoder(uri).rawPath());
        if (page == null) {
            return UnauthenticatedHttpServer.empty(HttpResponseStatus.NOT_FOUND);
        }
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.copiedBuffer(page.get(), StandardCharsets.UTF_8));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, MetricRegistry.CONTENT_TYPE);
        return response;
    }

    @Override
    public void close() {
        server.close();
    }
}
