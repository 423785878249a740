package org.nakhoda.apiserver.transport.netty;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;

/**
 * Has the arithmetic of one TLS handshake done beside the connection's thread: it costs as much as fifty requests, and anybody
 * may ask for it. Stands before TLS, and lets nothing be read while the connection waits for its turn, for TLS would keep it all.
 */
final class TlsHandshakeExecutor extends ChannelOutboundHandlerAdapter {
    private final ClientConnection connection;
    private final Executor threads;
    private final SslHandler tls;
    private boolean waiting;

    private TlsHandshakeExecutor(ClientConnection connection, SslContext context, Executor threads) {
        this.connection = connection;
        this.threads = threads;
        this.tls = context.newHandler(connection.channel().alloc(), this::compute);
    }

    /** Puts TLS at the beginning of a new connection. */
    static void expect(ClientConnection connection, SslContext context, Executor threads) {
        TlsHandshakeExecutor handshake = new TlsHandshakeExecutor(connection, context, threads);
        handshake.tls.setHandshakeTimeoutMillis(TransportLimits.HANDSHAKE.toMillis());
        connection.channel().pipeline().addFirst(handshake, handshake.tls);
    }

    private void compute(Runnable step) {
        if (tls.handshakeFuture().isDone()) {
            // whether to read is HTTP's matter by now
            step.run();
            return;
        }
        pause(true);
        threads.execute(() -> {
            // first, so that it is done before the step's end lets HTTP begin
            if (connection.channel().isOpen() && connection.later(() -> pause(false))) {
                step.run();
            }
        });
    }

    private void pause(boolean paused) {
        waiting = paused;
        connection.channel().config().setAutoRead(!paused);
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (!waiting) {
            context.read();
        }
    }
}
