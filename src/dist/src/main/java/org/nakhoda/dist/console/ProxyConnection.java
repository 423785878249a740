package org.nakhoda.dist.console;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.dist.console.MasterSelector.MasterConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays one browser connection to a master. It rewrites cookies and forwarding headers, and passes bytes unchanged after a WebSocket
 * upgrade. When either side closes, so does the other. Both channels use the same event loop thread.
 */
final class ProxyConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyConnection.class);

    /** A page that reaches this port by DNS rebinding still sends its own host name. The port is not checked: ssh may forward another. */
    private static final Pattern LOCALHOST = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?");

    /** As much as the API server accepts. */
    private static final int MAX_HEADER_BYTES = 256 * 1024;

    private final Channel browser;
    private final MasterSelector masters;
    private final CookieIsolation cookies;
    private final Executor connector;
    private final HttpServerCodec browserCodec = new HttpServerCodec(decoderLimits());
    private final HttpClientCodec masterCodec = new HttpClientCodec(decoderLimits(), false, false);

    /** What the browser sent while the connection to the master was being opened. One read at most: reading is paused. */
    private final Queue<Object> pending = new ArrayDeque<>();

    /** Null until the first request has opened it. */
    private volatile MasterConnection master;

    private boolean connecting;
    private boolean rejected;
    private boolean upgradeRequested;
    private int unanswered;

    /** @param connector opens connections to masters, which blocks */
    ProxyConnection(Channel browser, MasterSelector masters, CookieIsolation cookies, Executor connector) {
        this.browser = browser;
        this.masters = masters;
        this.cookies = cookies;
        this.connector = connector;
    }

    private static HttpDecoderConfig decoderLimits() {
        return new HttpDecoderConfig().setMaxInitialLineLength(MAX_HEADER_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES);
    }

    void start() {
        browser.pipeline().addLast(browserCodec, this);
    }

    /** Empty before the first request. */
    Optional<URI> master() {
        return Optional.ofNullable(master).map(MasterConnection::url);
    }

    /** Idempotent, and may be called from any thread. */
    void close() {
        browser.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (rejected || (message instanceof HttpRequest request && !admit(request))) {
            ReferenceCountUtil.release(message);
            return;
        }
        boolean endsUpgradeRequest = upgradeRequested && message instanceof LastHttpContent;
        if (master == null) {
            pending.add(message);
        } else {
            forward(message);
        }
        if (endsUpgradeRequest) {
            browserCodec.removeInboundHandler();
        }
    }

    /** @return false if the request was rejected */
    private boolean admit(HttpRequest request) {
        HttpHeaders headers = request.headers();
        String host = String.join(",", headers.getAll(HttpHeaderNames.HOST));
        if (!LOCALHOST.matcher(host).matches() || !request.uri().startsWith("/")) {
            reject(Reason.FORBIDDEN, "this console accepts only the host name localhost");
        } else if (headers.contains(HttpHeaderNames.TRANSFER_ENCODING)) {
            reject(Reason.BAD_REQUEST, "a request with a body must have a Content-Length header");
        } else if (request.decoderResult().isFailure()) {
            reject(Reason.BAD_REQUEST, "malformed HTTP request");
        } else {
            rewrite(headers, HttpHeaderNames.COOKIE, cookies::uncovered);
            headers.names().stream()
                    .filter(name -> name.toLowerCase(Locale.ROOT).startsWith("x-forwarded-"))
                    .toList()
                    .forEach(headers::remove);
            headers.add("X-Forwarded-Proto", "http");
            upgradeRequested = headers.contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
            unanswered++;
            if (!connecting) {
                connect(headers.contains("X-Nakhoda-Console"));
            }
        }
        return !rejected;
    }

    private static void rewrite(HttpHeaders headers, CharSequence name, UnaryOperator<String> change) {
        if (headers.contains(name)) {
            headers.set(name, headers.getAll(name).stream().map(change).toList());
        }
    }

    private void reject(Reason reason, String message) {
        rejected = true;
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reason.code()),
                Unpooled.wrappedBuffer(
                        Json.bytes(ApiException.of(reason, message).toStatus())));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
                .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        browser.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    /** @param fromOpenPage an open page takes any response for a master's, so it gets none if no master responds */
    private void connect(boolean fromOpenPage) {
        connecting = true;
        browser.config().setAutoRead(false);
        connector.execute(() -> {
            try {
                MasterConnection opened = masters.connect();
                browser.eventLoop().execute(() -> connected(opened));
            } catch (IOException e) {
                browser.eventLoop()
                        .execute(fromOpenPage ? this::close : () -> reject(Reason.SERVICE_UNAVAILABLE, e.getMessage()));
            }
        });
    }

    private void connected(MasterConnection opened) {
        Channel channel = opened.channel();
        browser.closeFuture().addListener(closed -> channel.close());
        if (!channel.isActive()) {
            close();
            return;
        }
        master = opened;
        channel.pipeline().addLast(masterCodec, new ResponseRelay());
        browser.config().setAutoRead(true);
        while (!pending.isEmpty()) {
            forward(pending.remove());
        }
    }

    private void forward(Object message) {
        master.channel().writeAndFlush(message).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        if (upgradeRequested && message instanceof LastHttpContent && !hasPendingRequest()) {
            masterCodec.removeOutboundHandler();
        }
    }

    private boolean hasPendingRequest() {
        return pending.stream().anyMatch(HttpRequest.class::isInstance);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (master != null) {
            master.channel().config().setAutoRead(browser.isWritable());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        pending.forEach(ReferenceCountUtil::release);
        pending.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("Browser connection failed: {}", cause.toString());
        close();
    }

    private void closeAfterFlush() {
        browser.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Passes the master's responses to the browser. */
    private final class ResponseRelay extends ChannelInboundHandlerAdapter {
        private HttpResponseStatus status;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpObject object
                    && (upgraded() || object.decoderResult().isFailure())) {
                // After an upgrade this is the empty body of the 101 response.
                ReferenceCountUtil.release(message);
                if (!upgraded()) {
                    context.close();
                }
            } else if (message instanceof HttpResponse response) {
                relayHead(response);
            } else {
                browser.writeAndFlush(message);
                boolean complete =
                        message instanceof LastHttpContent && status.codeClass() != HttpStatusClass.INFORMATIONAL;
                if (complete && --unanswered == 0 && upgradeRequested) {
                    // The upgrade was declined, and the browser's requests are no longer inspected.
                    closeAfterFlush();
                }
            }
        }

        private void relayHead(HttpResponse response) {
            status = response.status();
            rewrite(response.headers(), HttpHeaderNames.SET_COOKIE, cookies::covered);
            browser.writeAndFlush(response);
            if (upgraded()) {
                browserCodec.removeOutboundHandler();
                masterCodec.removeInboundHandler();
            }
        }

        private boolean upgraded() {
            return HttpResponseStatus.SWITCHING_PROTOCOLS.equals(status);
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            browser.config().setAutoRead(context.channel().isWritable());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            closeAfterFlush();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("Connection to {} failed: {}", master.url(), cause.toString());
            context.close();
        }
    }
}
