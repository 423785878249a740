package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the end of the TLS handshake, which tells who the client is and which HTTP it speaks. */
final class AlpnHandler extends ApplicationProtocolNegotiationHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AlpnHandler.class);

    private static final String NO_TLS =
            "HTTP/1.0 400 Bad Request\r\nContent-Type: text/plain\r\n\r\nThis port requires HTTPS: use a"
                    + " URL that starts with https://\n";

    private final ClientConnection connection;

    AlpnHandler(ClientConnection connection) {
        super(ApplicationProtocolNames.HTTP_1_1);
        this.connection = connection;
    }

    @Override
    protected void configurePipeline(ChannelHandlerContext context, String protocol) throws Http2Exception {
        connection.secured(shown(context.pipeline().get(SslHandler.class)));
        if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
            Http2ClientConnection.speak(connection);
        } else {
            Http1ClientConnection.speak(connection);
        }
    }

    private static X509Certificate shown(SslHandler tls) {
        try {
            return (X509Certificate) tls.engine().getSession().getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof SslHandshakeCompletionEvent ended && ended.cause() instanceof NotSslRecordException) {
            context.pipeline().firstContext().writeAndFlush(Unpooled.copiedBuffer(NO_TLS, StandardCharsets.US_ASCII));
        }
        super.userEventTriggered(context, event);
    }

    /** Netty would log a warning with a stack trace, with which anybody could push older lines out of the log. */
    @Override
    protected void handshakeFailure(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("TLS handshake with {} failed: {}", context.channel().remoteAddress(), cause.toString());
        context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable fault) {
        connection.failed(fault);
    }
}
