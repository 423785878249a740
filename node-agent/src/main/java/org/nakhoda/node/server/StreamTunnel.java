package org.nakhoda.node.server;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a client through to another server: sends the client's request there, with another path, and then carries bytes
 * both ways. A side that is slow stops the reading of the other. Each of the two connections has one of these handlers, and
 * both run on the client's event loop.
 *
 * <pre>
 * carrying --the other side takes no more--> discarding --this side ends, or {@link #LINGER} is over--> closed
 * </pre>
 *
 * <p>A command may end while its input still comes, and its exit status is the last thing that the runtime says. So a failed
 * write ends only its own direction, and a connection is read to its end before it is closed: closing a socket with unread
 * input resets it, which drops what it had not sent yet. kubectl also does not end while a write of its own is stuck.
 */
final class StreamTunnel extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(StreamTunnel.class);

    /** Headers of which the other server gets its own. */
    private static final Set<String> OWN_HEADERS =
            Set.of(HttpHeaderNames.HOST.toString(), HttpHeaderNames.CONTENT_LENGTH.toString());

    /** How long one side may stay when the other is gone. */
    private static final Duration LINGER = Duration.ofSeconds(30);

    private final SocketChannel other;
    private final boolean readsClient;
    private boolean discarding;

    private StreamTunnel(Channel other, boolean readsClient) {
        this.other = (SocketChannel) other;
        this.readsClient = readsClient;
    }

    static void open(Channel client, FullHttpRequest request, URI target) {
        byte[] head = head(request, target).getBytes(StandardCharsets.UTF_8);
        connect(client, target, server -> {
            server.writeAndFlush(Unpooled.wrappedBuffer(head));
            relay(client, server);
        });
    }

    /** @param connected gets the connection to the server, whose messages go to the client once it is read */
    static void connect(Channel client, URI target, Consumer<Channel> connected) {
        client.config().setAutoRead(false);
        new Bootstrap()
                .group(client.eventLoop())
                .channel(EpollSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.AUTO_CLOSE, false)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel server) {
                        server.pipeline().addLast(new StreamTunnel(client, false));
                    }
                })
                .connect(target.getHost(), target.getPort())
                .addListener((ChannelFutureListener) attempt -> {
                    if (!attempt.isSuccess()) {
                        LOG.warn(
                                "Container runtime streaming server does not respond: {}",
                                attempt.cause().toString());
                        client.close();
                    } else if (client.isActive()) {
                        connected.accept(attempt.channel());
                    } else {
                        attempt.channel().close();
                    }
                });
    }

    /** Ends HTTP on the client's connection, and starts to carry its messages to the server. */
    static void relay(Channel client, Channel server) {
        client.config().setAutoClose(false).setAutoRead(true);
        server.config().setAutoRead(true);
        client.pipeline().addLast(new StreamTunnel(server, true));
        // what the codec has read beyond the request comes out when it is removed
        client.pipeline().remove("requests");
        client.pipeline().remove("whole");
        client.pipeline().remove("http");
    }

    static String requestTarget(URI target) {
        return target.getRawPath() + (target.getRawQuery() == null ? "" : "?" + target.getRawQuery());
    }

    private static String head(FullHttpRequest request, URI target) {
        StringBuilder head = new StringBuilder()
                .append(request.method())
                .append(' ')
                .append(requestTarget(target))
                .append(" HTTP/1.1\r\nHost: ")
                .append(target.getAuthority())
                .append("\r\n");
        for (Map.Entry<String, String> header : request.headers()) {
            if (!OWN_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT))) {
                head.append(header.getKey())
                        .append(": ")
                        .append(header.getValue())
                        .append("\r\n");
            }
        }
        return head.append("\r\n").toString();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (discarding || !(message instanceof ByteBuf)) {
            ReferenceCountUtil.release(message);
            return;
        }
        other.writeAndFlush(message).addListener(written -> {
            if (!written.isSuccess()) {
                // a broken connection never becomes writable again
                discarding = true;
                context.channel().config().setAutoRead(true);
            }
        });
        if (!discarding && !other.isWritable()) {
            context.channel().config().setAutoRead(false);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            other.config().setAutoRead(true);
        }
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!other.isActive()) {
            return;
        }
        ChannelFuture delivered = other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> endOutput());
        if (readsClient) {
            // the command may never read what is left of its input
            closeLater();
        } else {
            // the client may take its time: a pager does
            delivered.addListener(written -> closeLater());
        }
    }

    private void endOutput() {
        SslHandler tls = other.pipeline().get(SslHandler.class);
        if (tls == null) {
            other.shutdownOutput();
        } else {
            tls.closeOutbound().addListener(said -> other.shutdownOutput());
        }
    }

    private void closeLater() {
        Future<?> limit = other.eventLoop().schedule(() -> other.close(), LINGER.toMillis(), TimeUnit.MILLISECONDS);
        other.closeFuture().addListener(closed -> limit.cancel(false));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("Stream failed: {}", cause.toString());
        context.close();
    }
}
