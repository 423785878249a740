package org.nakhoda.node.server;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.node.budget.UnauthenticatedConnectionLimit;
import org.nakhoda.node.cri.CriException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks who asks and hands the request to whoever answers its path, on a thread that may block. */
final class AgentRequestDispatcher extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(AgentRequestDispatcher.class);
    private static final String API_SERVER = "kube-apiserver-kubelet-client";
    /** Clients do not pipeline, but one may send its next request before the previous one's thread has returned. */
    private static final int MAX_PENDING = 8;

    private final AtomicInteger pending = new AtomicInteger();
    private final UnauthenticatedConnectionLimit anonymous;
    private final StreamLimits limits;
    private final TokenAuthorizer tokens;
    private final RevokedCertificateGuard certificates;
    private final NodeAndPodInfoEndpoints pages;
    private final StreamingEndpoints streams;
    private final Executor executor;

    /** The connection's latest request. Used only on its event loop. */
    private CompletableFuture<Void> previous = CompletableFuture.completedFuture(null);

    AgentRequestDispatcher(
            UnauthenticatedConnectionLimit anonymous,
            StreamLimits limits,
            TokenAuthorizer tokens,
            RevokedCertificateGuard certificates,
            NodeAndPodInfoEndpoints pages,
            StreamingEndpoints streams,
            Executor executor) {
        this.anonymous = anonymous;
        this.limits = limits;
        this.tokens = tokens;
        this.certificates = certificates;
        this.pages = pages;
        this.streams = streams;
        this.executor = executor;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        // A client that sends without reading would otherwise get a thread and a buffered response for each request.
        if (pending.incrementAndGet() > MAX_PENDING || !context.channel().isWritable()) {
            context.close();
            return;
        }
        request.retain();
        previous = previous.handleAsync(
                (result, failure) -> {
                    try {
                        answer(context, request);
                        return null;
                    } finally {
                        request.release();
                        pending.decrementAndGet();
                    }
                },
                executor);
    }

    private void answer(ChannelHandlerContext context, FullHttpRequest request) {
        try {
            if (request.decoderResult().isFailure()) {
                throw HttpErrorException.badRequest(
                        "the request is not valid HTTP, or its URL or headers are too long");
            }
            ParsedAgentPath route = ParsedAgentPath.parse(request.uri());
            authorize(context, request, route);
            anonymous.remove(context.channel());
            if (!route.endpoint().methods().contains(request.method())) {
                throw new HttpErrorException(
                        HttpResponseStatus.METHOD_NOT_ALLOWED,
                        "the allowed methods are " + route.endpoint().methods());
            }
            dispatch(context.channel(), request, route);
        } catch (HttpErrorException e) {
            text(context, request, e.status(), e.getMessage());
        } catch (CriException e) {
            text(context, request, HttpResponseStatus.INTERNAL_SERVER_ERROR, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Failed to handle {} {}", request.method(), request.uri(), e);
            text(context, request, HttpResponseStatus.INTERNAL_SERVER_ERROR, e.toString());
        }
    }

    private void dispatch(Channel channel, FullHttpRequest request, ParsedAgentPath route) throws HttpErrorException {
        Runnable release =
                route.namespace().isPresent() ? limits.acquire(route.namespace().get()) : () -> {};
        boolean tunnel = false;
        try {
            if (route.endpoint().isStream()) {
                streams.open(channel, request, route);
                tunnel = true;
            } else {
                pages.answer(channel, route, request.headers().get(HttpHeaderNames.ACCEPT, ""));
            }
        } finally {
            if (tunnel) {
                channel.closeFuture().addListener(closed -> release.run());
            } else {
                release.run();
            }
        }
    }

    /** Who has a certificate is judged by it alone. */
    private void authorize(ChannelHandlerContext context, FullHttpRequest request, ParsedAgentPath route)
            throws HttpErrorException {
        try {
            SslHandler tls = context.pipeline().get(SslHandler.class);
            if (tls == null) {
                throw new HttpErrorException(
                        HttpResponseStatus.REQUEST_TIMEOUT, "the client disconnected while the request was queued");
            }
            X509Certificate client = (X509Certificate) tls.engine().getSession().getPeerCertificates()[0];
            Subject subject = Subject.ofClient(client);
            if (!subject.commonName().equals(API_SERVER)
                    && !subject.organizations().contains(Subject.ADMINISTRATORS)) {
                throw new HttpErrorException(
                        HttpResponseStatus.FORBIDDEN, "Forbidden (user=" + subject.commonName() + ")");
            }
            certificates.check(context.channel(), client);
        } catch (SSLPeerUnverifiedException e) {
            tokens.check(request.headers().get(HttpHeaderNames.AUTHORIZATION), route.endpoint());
        } catch (CertificateParsingException e) {
            throw new HttpErrorException(HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
        }
    }

    private static void text(
            ChannelHandlerContext context, FullHttpRequest request, HttpResponseStatus status, String message) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(String.valueOf(message), StandardCharsets.UTF_8));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes());
        if (HttpUtil.isKeepAlive(request) && !request.headers().contains(HttpHeaderNames.UPGRADE)) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
            context.writeAndFlush(response);
        } else {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("Connection from {} failed: {}", context.channel().remoteAddress(), cause.toString());
        context.close();
    }
}
