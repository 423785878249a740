package org.nakhoda.node.dns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.config.settings.DnsSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster DNS server of this node, on UDP and TCP. One thread serves all addresses, clients and upstream servers, and never waits for
 * any of them. Thread-safe; closing is idempotent.
 */
final class DnsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DnsServer.class);
    private static final int DATAGRAMS_PER_READ = 64;

    /** For the queries that arrive during a garbage collection. The kernel grants {@code net.core.rmem_max} at most. */
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("dns", true), EpollIoHandler.newFactory());
    private final Resolver resolver;
    private final DnsTcpHandler tcpClients;
    private final Object lock = new Object();

    /** Changed under the lock. */
    private final Map<InetSocketAddress, List<Channel>> listeners = new ConcurrentHashMap<>();

    private volatile Optional<RemoteClients> remoteClients = Optional.empty();

    @GuardedBy("lock")
    private List<Channel> remoteListeners = List.of();

    /** It listens nowhere until {@link #listenAt} is called. */
    DnsServer(Supplier<Zone> zone, DnsSettings settings) {
        EventLoop loop = group.next();
        EventLoopClock clock = new EventLoopClock() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public void after(Duration delay, Runnable task) {
                loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
            }
        };
        resolver = new Resolver(zone, settings, listeners::containsKey, new UpstreamSocketTransport(loop), clock);
        tcpClients = new DnsTcpHandler(resolver);
    }

    /**
     * Listens at these addresses and no others. Does nothing once the server is closed.
     *
     * @throws IOException if an address cannot be bound; the message names it
     */
    void listenAt(List<InetSocketAddress> addresses) throws IOException {
        synchronized (lock) {
            if (group.isShuttingDown()) {
                return;
            }
            for (InetSocketAddress former : List.copyOf(listeners.keySet())) {
                if (!addresses.contains(former)) {
                    listeners.remove(former).forEach(channel -> channel.close().awaitUninterruptibly());
                }
            }
            for (InetSocketAddress address : addresses) {
                if (!listeners.containsKey(address)) {
                    listeners.put(address, bind(address, client -> true));
                }
            }
        }
    }

    /** Answers these clients at their address and this port, or stops doing so. */
    void serveRemote(Optional<RemoteClients> clients, int port) throws IOException {
        synchronized (lock) {
            if (!clients.map(RemoteClients::address).equals(remoteClients.map(RemoteClients::address))) {
                remoteListeners.forEach(channel -> channel.close().awaitUninterruptibly());
                remoteListeners = List.of();
            }
            remoteClients = clients;
            if (clients.isPresent() && remoteListeners.isEmpty()) {
                remoteListeners = bind(
                        new InetSocketAddress(clients.get().address().toInetAddress(), port), client -> remoteClients
                                .filter(current -> current.allows(client))
                                .isPresent());
            }
        }
    }

    MetricRegistry metrics() {
        return resolver.metrics();
    }

    /** The port is shared with processes of the same user, so that a successor can listen before this one stops. */
    private List<Channel> bind(InetSocketAddress address, Predicate<InetAddress> allowed) throws IOException {
        Channel udp = bound(
                address,
                new Bootstrap()
                        .group(group)
                        .channel(EpollDatagramChannel.class)
                        .option(EpollChannelOption.SO_REUSEPORT, true)
                        .option(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER_BYTES)
                        .option(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new FixedRecvByteBufAllocator(QueryingClient.MAX_UDP_BYTES)
                                        .maxMessagesPerRead(DATAGRAMS_PER_READ))
                        .handler(new UdpClients(allowed))
                        .bind(address));
        try {
            return List.of(
                    udp,
                    bound(
                            address,
                            new ServerBootstrap()
                                    .group(group)
                                    .channel(EpollServerSocketChannel.class)
                                    .option(EpollChannelOption.SO_REUSEPORT, true)
                                    .option(ChannelOption.SO_REUSEADDR, true)
                                    .childHandler(new ChannelInitializer<SocketChannel>() {
                                        @Override
                                        protected void initChannel(SocketChannel channel) {
                                            if (allowed.test(
                                                    channel.remoteAddress().getAddress())) {
                                                channel.pipeline().addLast(tcpClients);
                                            } else {
                                                channel.close();
                                            }
                                        }
                                    })
                                    .bind(address)));
        } catch (IOException e) {
            udp.close().awaitUninterruptibly(); // or the next attempt would find the port taken
            throw e;
        }
    }

    private static Channel bound(InetSocketAddress address, ChannelFuture binding) throws IOException {
        if (!binding.awaitUninterruptibly().isSuccess()) {
            throw new IOException(
                    "cluster DNS cannot listen on "
                            + IpAddress.of(address.getAddress()).toUrlHost() + ":" + address.getPort() + ": "
                            + binding.cause().getMessage()
                            + "; if `ss -lntup` shows another program on that port, make it listen on its own addresses only (dnsmasq: bind-interfaces)",
                    binding.cause());
        }
        return binding.channel();
    }

    private final class UdpClients extends SimpleChannelInboundHandler<DatagramPacket> {
        private final Predicate<InetAddress> allowed;

        UdpClients(Predicate<InetAddress> allowed) {
            this.allowed = allowed;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            InetSocketAddress sender = packet.sender();
            if (!allowed.test(sender.getAddress())) {
                return;
            }
            Query.of(ByteBufUtil.getBytes(packet.content()))
                    .ifPresent(query -> resolver.answer(query, sender.getAddress(), false, response -> {
                        if (context.channel().isWritable()) { // otherwise it is dropped, and the client asks again
                            context.writeAndFlush(new DatagramPacket(
                                    context.alloc().ioBuffer(response.length).writeBytes(response), sender));
                        }
                    }));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.warn("Failed to serve a DNS query over UDP: {}", cause.toString());
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }
}
