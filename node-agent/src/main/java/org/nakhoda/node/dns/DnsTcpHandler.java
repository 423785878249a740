package org.nakhoda.node.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Header;

/** Serves DNS over TCP. Each connection's queries are answered in order, one at a time. */
final class DnsTcpHandler extends ChannelInitializer<SocketChannel> {
    private static final Logger LOG = LoggerFactory.getLogger(DnsTcpHandler.class);
    private static final int MAX_CONNECTIONS = 4096;

    /** So that one pod cannot hold all connections open. */
    private static final int MAX_CONNECTIONS_PER_CLIENT = 32;

    /** Of one connection's queries that wait for their turn. Reading pauses while there are any, so few clients get near it. */
    private static final int MAX_QUEUED_BYTES = 2 * QueryingClient.MAX_UDP_BYTES;

    /** Of all responses that clients have not taken. */
    private static final int MAX_UNSENT_BYTES = 16 << 20;

    /** For a whole query and its response, so that trickling bytes does not keep a connection. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    private final Resolver resolver;
    private final Map<InetAddress, Integer> connectionsByClient = new HashMap<>();
    private int connections;
    private long unsentBytes;

    DnsTcpHandler(Resolver resolver) {
        this.resolver = resolver;
    }

    @Override
    protected void initChannel(SocketChannel channel) {
        InetAddress client = channel.remoteAddress().getAddress();
        if (connections == MAX_CONNECTIONS
                || connectionsByClient.getOrDefault(client, 0) == MAX_CONNECTIONS_PER_CLIENT) {
            LOG.debug("Rejected a DNS connection from {}: too many are open", client);
            channel.close();
            return;
        }
        connections++;
        connectionsByClient.merge(client, 1, Integer::sum);
        channel.closeFuture().addListener(closed -> {
            connections--;
            connectionsByClient.computeIfPresent(client, (same, open) -> open == 1 ? null : open - 1);
        });
        channel.config().setAllowHalfClosure(true).setRecvByteBufAllocator(new FixedRecvByteBufAllocator(1024));
        channel.pipeline()
                .addLast(
                        new LengthFieldBasedFrameDecoder(QueryingClient.MAX_UDP_BYTES + 2, 0, 2, 0, 2),
                        new Connection(channel, client));
    }

    private final class Connection extends SimpleChannelInboundHandler<ByteBuf> {
        private final Channel channel;
        private final InetAddress client;
        private final Deque<byte[]> queued = new ArrayDeque<>(2);
        private int queuedBytes;
        private boolean answering;
        private boolean inputEnded;
        private Future<?> timer;

        Connection(Channel channel, InetAddress client) {
            this.channel = channel;
            this.client = client;
            startTimer();
            channel.closeFuture().addListener(closed -> timer.cancel(false));
        }

        private void startTimer() {
            timer = channel.eventLoop().schedule(() -> channel.close(), IDLE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            queuedBytes += frame.readableBytes();
            if (frame.readableBytes() < Header.LENGTH || queuedBytes > MAX_QUEUED_BYTES) {
                channel.close();
                return;
            }
            queued.add(ByteBufUtil.getBytes(frame));
            next();
        }

        private void next() {
            if (!answering && !queued.isEmpty() && channel.isOpen()) {
                byte[] bytes = queued.remove();
                queuedBytes -= bytes.length;
                answering = true;
                timer.cancel(false);
                startTimer();
                Query.of(bytes)
                        .ifPresentOrElse(query -> resolver.answer(query, client, true, this::send), channel::close);
            } else if (!answering && inputEnded) {
                channel.close();
            }
            channel.config().setAutoRead(queued.isEmpty());
        }

        private void send(byte[] response) {
            unsentBytes += response.length;
            ChannelFuture writing = channel.writeAndFlush(channel.alloc()
                    .buffer(2 + response.length)
                    .writeShort(response.length)
                    .writeBytes(response));
            if (!writing.isDone() && unsentBytes > MAX_UNSENT_BYTES) {
                channel.close();
            }
            writing.addListener(written -> {
                unsentBytes -= response.length;
                // as a task of its own, so that other clients get their turn
                channel.eventLoop().execute(() -> {
                    answering = false;
                    next();
                });
            });
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                inputEnded = true;
                next();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("Closed the DNS connection of {}: {}", client, cause.getMessage());
            channel.close();
        }
    }
}
