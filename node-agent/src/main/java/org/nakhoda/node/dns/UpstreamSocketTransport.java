package org.nakhoda.node.dns;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

/** Gives each query a socket of its own and a random ID, so that a forged response has to guess both (RFC 5452). */
final class UpstreamSocketTransport implements UpstreamTransport {
    /** Some servers send more than they were asked to. */
    private static final int DATAGRAM_BYTES = 2 * QueryingClient.MAX_UDP_BYTES;

    private final EventLoop loop;
    private final SecureRandom random = new SecureRandom();

    UpstreamSocketTransport(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public void send(
            InetSocketAddress server,
            QueryCacheKey question,
            int udpSize,
            boolean tcp,
            Duration timeout,
            Consumer<Outcome> done) {
        Message query = question.toQuery(random.nextInt(1 << 16), udpSize);
        Receiver receiver = new Receiver(query, done);
        receiver.timer = loop.schedule(() -> receiver.end(new Timeout()), timeout.toNanos(), TimeUnit.NANOSECONDS);
        Bootstrap bootstrap = new Bootstrap().group(loop).disableResolver();
        if (tcp) {
            bootstrap.channel(EpollSocketChannel.class).handler(new ChannelInitializer<SocketChannel>() {
                @Override
                protected void initChannel(SocketChannel channel) {
                    channel.pipeline()
                            .addLast(
                                    new LengthFieldBasedFrameDecoder(QueryingClient.MAX_TCP_BYTES + 2, 0, 2, 0, 2),
                                    new LengthFieldPrepender(2),
                                    receiver);
                }
            });
        } else {
            bootstrap
                    .channel(EpollDatagramChannel.class)
                    .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(DATAGRAM_BYTES))
                    .handler(receiver);
        }
        ChannelFuture connecting = bootstrap.connect(server);
        receiver.channel = connecting.channel();
        connecting.addListener(connected -> {
            if (connected.isSuccess()) {
                connecting
                        .channel()
                        .writeAndFlush(Unpooled.wrappedBuffer(query.toWire()))
                        .addListener(written -> {
                            if (!written.isSuccess()) {
                                receiver.end(new Unreachable());
                            }
                        });
            } else {
                // without a socket, Netty reports the failure on another thread
                loop.execute(() -> receiver.end(new Unreachable()));
            }
        });
    }

    private final class Receiver extends SimpleChannelInboundHandler<Object> {
        private final Message query;
        private final Consumer<Outcome> done;
        private Future<?> timer;
        private Channel channel;
        private boolean ended;

        Receiver(Message query, Consumer<Outcome> done) {
            this.query = query;
            this.done = done;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object received) {
            ByteBuf content = received instanceof DatagramPacket packet ? packet.content() : (ByteBuf) received;
            Query.parse(ByteBufUtil.getBytes(content))
                    .filter(this::matches)
                    .ifPresent(response -> end(new Response(response)));
        }

        /** Some servers leave the question out of an error. */
        private boolean matches(Message response) {
            return response.getHeader().getID() == query.getHeader().getID()
                    && response.getHeader().getFlag(Flags.QR)
                    && (response.getQuestion() == null
                            ? response.getRcode() != Rcode.NOERROR
                                    || response.getHeader().getFlag(Flags.TC)
                            : response.getQuestion().equals(query.getQuestion()));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(new Unreachable());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(new Unreachable());
        }

        void end(Outcome outcome) {
            if (ended) {
                return;
            }
            ended = true;
            timer.cancel(false);
            if (channel != null && channel.isRegistered()) {
                channel.close();
            }
            if (!loop.isShuttingDown()) {
                loop.execute(() -> done.accept(outcome));
            }
        }
    }
}
