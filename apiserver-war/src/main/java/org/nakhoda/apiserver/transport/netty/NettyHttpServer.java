package org.nakhoda.apiserver.transport.netty;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.apiserver.transport.http.HttpToApiAdapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The API's HTTPS listener with its threads. Closing it ends all connections and leaves neither behind. */
public final class NettyHttpServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NettyHttpServer.class);

    /** The other processors are for workers, the compiler and the database. */
    private static final int LOOPS =
            Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));

    private static final Duration SWEEP = Duration.ofSeconds(1);
    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final TransportLimits limits;
    private final SslContext tls;
    private final EventLoopGroup loops;
    private final ExecutorService threads;
    private final ExecutorService handshakes =
            Executors.newFixedThreadPool(LOOPS, named("api-http-tls", Thread.NORM_PRIORITY + 3));
    private final Semaphore requests;
    private final Map<EventExecutor, EventLoopContext> halls = new HashMap<>();
    private final Set<Channel> connections = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Channel port;

    private NettyHttpServer(SslContext tls, HttpToApiAdapter api, TransportLimits limits) {
        this.limits = limits;
        this.tls = tls;
        this.loops = new MultiThreadIoEventLoopGroup(
                LOOPS, named("api-http", Thread.MAX_PRIORITY), NioIoHandler.newFactory());
        this.threads = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                1,
                TimeUnit.MINUTES,
                new SynchronousQueue<>(),
                named("api-http-worker", Thread.NORM_PRIORITY),
                new ThreadPoolExecutor.DiscardPolicy());
        this.requests = new Semaphore(limits.requests());
        Semaphore tunnels = new Semaphore(limits.tunnels());
        FairRequestExecutor workers =
                new FairRequestExecutor(threads, TransportLimits.WORKERS, TransportLimits.WORKERS_OF_A_CONNECTION);
        FairRequestExecutor passers =
                new FairRequestExecutor(threads, TransportLimits.PASSERS, TransportLimits.PASSERS_OF_A_LINE);
        for (EventExecutor loop : loops) {
            EventLoopContext hall = new EventLoopContext(
                    api,
                    workers,
                    passers,
                    threads,
                    requests,
                    tunnels,
                    share(limits.idle()),
                    share(limits.arriving()),
                    share(limits.unread()));
            halls.put(loop, hall);
            loop.scheduleWithFixedDelay(hall::sweep, SWEEP.toMillis(), SWEEP.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** @throws IOException if the port cannot be had */
    public static NettyHttpServer open(
            InetSocketAddress address, ServerTlsContext identity, HttpToApiAdapter api, TransportLimits limits)
            throws IOException {
        NettyHttpServer door = new NettyHttpServer(identity.context(), api, limits);
        ChannelFuture bound = door.bootstrap().bind(address).awaitUninterruptibly();
        door.port = bound.channel();
        if (!bound.isSuccess()) {
            door.close();
            throw new IOException(
                    "cannot listen on " + address + " (settings api-address and api-port): "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        return door;
    }

    private static SlowClientMemoryBudget share(TransportLimits.Room room) {
        return new SlowClientMemoryBudget(room.bytes() / LOOPS, room.patience(), System::nanoTime);
    }

    private static ThreadFactory named(String name, int priority) {
        ThreadFactory netty = new DefaultThreadFactory(name, true, priority);
        return task -> {
            Thread thread = netty.newThread(task);
            thread.setContextClassLoader(NettyHttpServer.class.getClassLoader());
            return thread;
        };
    }

    private ServerBootstrap bootstrap() {
        return new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(64 * 1024, 128 * 1024))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        admit(channel);
                    }
                });
    }

    private void admit(SocketChannel channel) {
        if (connections.size() >= limits.connections() || channel.remoteAddress() == null) {
            channel.close();
            return;
        }
        connections.add(channel);
        channel.closeFuture().addListener(ended -> connections.remove(channel));

        ClientConnection connection = new ClientConnection(channel, halls.get(channel.eventLoop()));
        TlsHandshakeExecutor.expect(connection, tls, handshakes);
        channel.pipeline().addLast(connection, new AlpnHandler(connection));
    }

    public int port() {
        return ((InetSocketAddress) port.localAddress()).getPort();
    }

    /** What clients cost at a moment. */
    public record Load(int connections, int requests, long bytes) {}

    public Load load() {
        long bytes = 0;
        for (Map.Entry<EventExecutor, EventLoopContext> hall : halls.entrySet()) {
            bytes += hall.getKey()
                    .submit(hall.getValue()::bytesHeld)
                    .syncUninterruptibly()
                    .getNow();
        }
        return new Load(connections.size(), limits.requests() - requests.availablePermits(), bytes);
    }

    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        port.close().awaitUninterruptibly();
        connections.forEach(Channel::close);
        loops.shutdownGracefully(0, CLOSING.toMillis(), TimeUnit.MILLISECONDS).awaitUninterruptibly(CLOSING.toMillis());
        handshakes.shutdownNow();
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(CLOSING.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("Some requests are still being processed after their connections were closed");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }

        // the caller's thread may be the application server's, and would keep this application's classes
        FastThreadLocal.removeAll();
    }
}
