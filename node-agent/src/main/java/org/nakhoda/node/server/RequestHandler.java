package org.nakhoda.node.server;

import io.netty.buffer.Unpooled;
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
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.node.cri.CriException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks who asks and hands the request to whoever answers its path, on a thread that may block. */
final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);
    private static final String API_SERVER = "kube-apiserver-kubelet-client";
    private static final Pattern STREAM = Pattern.compile("/(exec|attach|portForward)/.*");

    private final TokenAccess tokens;
    private final Pages pages;
    private final Streams streams;
    private final Executor executor;

    RequestHandler(TokenAccess tokens, Pages pages, Streams streams, Executor executor) {
        this.tokens = tokens;
        this.pages = pages;
        this.streams = streams;
        this.executor = executor;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        request.retain();
        executor.execute(() -> {
            try {
                answer(context, request);
            } finally {
                request.release();
            }
        });
    }

    private void answer(ChannelHandlerContext context, FullHttpRequest request) {
        try {
            QueryStringDecoder uri = new QueryStringDecoder(request.uri());
            authorize(context, request, uri);
            if (STREAM.matcher(uri.path()).matches()) {
                streams.open(context.channel(), request, uri);
            } else {
                pages.answer(context.channel(), request, uri);
            }
        } catch (HttpProblem e) {
            text(context, request, e.status(), e.getMessage());
        } catch (CriException e) {
            text(context, request, HttpResponseStatus.INTERNAL_SERVER_ERROR, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("{} {} failed", request.method(), request.uri(), e);
            text(context, request, HttpResponseStatus.INTERNAL_SERVER_ERROR, e.toString());
        }
    }

    /** Who has a certificate is judged by it alone. */
    private void authorize(ChannelHandlerContext context, FullHttpRequest request, QueryStringDecoder uri)
            throws HttpProblem {
        try {
            SslHandler tls = context.pipeline().get(SslHandler.class);
            if (tls == null) {
                throw new HttpProblem(HttpResponseStatus.REQUEST_TIMEOUT, "the client has gone before its turn came");
            }
            X509Certificate client = (X509Certificate) tls.engine().getSession().getPeerCertificates()[0];
            Subject subject = Subject.ofClient(client);
            if (!subject.commonName().equals(API_SERVER)
                    && !subject.organizations().contains(Subject.ADMINISTRATORS)) {
                throw new HttpProblem(HttpResponseStatus.FORBIDDEN, "Forbidden (user=" + subject.commonName() + ")");
            }
        } catch (SSLPeerUnverifiedException e) {
            tokens.check(request.headers().get(HttpHeaderNames.AUTHORIZATION), uri.path());
        } catch (CertificateParsingException e) {
            throw new HttpProblem(HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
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
        LOG.debug("connection of {} broke: {}", context.channel().remoteAddress(), cause.toString());
        context.close();
    }
}
