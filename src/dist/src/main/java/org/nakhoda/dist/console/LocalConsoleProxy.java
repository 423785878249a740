package org.nakhoda.dist.console;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.nakhoda.host.UserErrorException;

/**
 * A port on loopback that speaks plain HTTP and leads to the masters: browsers trust localhost, and this process checks the masters'
 * certificates in their place. It adds no credential: who connects is nobody until he logs in.
 */
public final class LocalConsoleProxy implements AutoCloseable {
    public static final int USUAL_PORT = 6480;

    private static final Duration LOOK = Duration.ofSeconds(2);

    /** A browser opens six, and one for each WebSocket. */
    private static final int CONNECTIONS = 512;

    private final int port;
    private final EventLoopGroup eventLoop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("console-io", true), NioIoHandler.newFactory());
    private final MasterSelector masters;
    private final CookieIsolation cookies;
    private final Set<ProxyConnection> connections = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "console");
        thread.setDaemon(true);
        return thread;
    });

    private LocalConsoleProxy(int port, ClusterCredentials access) {
        this.port = port;
        this.masters = new MasterSelector(access, eventLoop);
        this.cookies = new CookieIsolation(port);
    }

    /**
     * @param port 0 for any; empty for the usual one, or any if that is taken
     * @throws UserErrorException if it cannot be had
     */
    public static LocalConsoleProxy open(Optional<Integer> port, ClusterCredentials access)
            throws UserErrorException, IOException {
        List<ServerSocketChannel> ports;
        try {
            ports = listen(port.orElse(USUAL_PORT));
        } catch (BindException e) {
            if (port.orElse(0) != 0) {
                throw new UserErrorException("cannot listen on localhost --port " + port.get() + ": " + e.getMessage()
                        + "; choose another port, or 0 for any free port");
            }
            ports = listen(0);
        }
        LocalConsoleProxy console = new LocalConsoleProxy(ports.get(0).socket().getLocalPort(), access);
        ports.forEach(console::serve);
        return console;
    }

    /** Binds both addresses of localhost. Otherwise another process could bind the second one and receive the login ticket. */
    private static List<ServerSocketChannel> listen(int port) throws IOException {
        ServerSocketChannel first = bind(InetAddress.getByName("127.0.0.1"), port);
        try {
            InetAddress ipv6 = InetAddress.getByName("::1");
            return NetworkInterface.getByInetAddress(ipv6) == null
                    ? List.of(first)
                    : List.of(first, bind(ipv6, first.socket().getLocalPort()));
        } catch (IOException e) {
            first.close();
            throw e;
        }
    }

    private static ServerSocketChannel bind(InetAddress address, int port) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            return socket.bind(new InetSocketAddress(address, port), CONNECTIONS);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    public URI address() {
        return URI.create("http://localhost:" + port);
    }

    private void serve(ServerSocketChannel socket) {
        ChannelFactory<ServerChannel> bound = () -> new NioServerSocketChannel(socket);
        new ServerBootstrap()
                .group(eventLoop)
                .channelFactory(bound)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel browser) {
                        accept(browser);
                    }
                })
                .register()
                .syncUninterruptibly();
    }

    private void accept(Channel browser) {
        if (connections.size() >= CONNECTIONS) {
            browser.close();
            return;
        }
        ProxyConnection connection = new ProxyConnection(browser, masters, cookies, threads);
        connections.add(connection);
        browser.closeFuture().addListener(closed -> connections.remove(connection));
        connection.start();
    }

    /** Until it is interrupted. */
    public void keepToAReadyMaster() throws InterruptedException {
        // beside the looks, for a master that has fallen silent keeps the question waiting
        Future<Void> learning = threads.submit(this::keepLearning);
        try {
            while (true) {
                Thread.sleep(LOOK.toMillis());
                leaveLostMasters();
            }
        } finally {
            learning.cancel(true);
        }
    }

    /** Often: of a master that has joined since, a lost one cannot tell any more. */
    private Void keepLearning() throws InterruptedException {
        while (true) {
            learnMasters();
            Thread.sleep(LOOK.toMillis());
        }
    }

    void learnMasters() throws InterruptedException {
        masters.learn();
    }

    /** The browser opens anew what is closed here. */
    void leaveLostMasters() {
        masters.reconsider().ifPresent(ready -> connections.stream()
                .filter(each -> !each.master().orElse(ready).equals(ready))
                .forEach(ProxyConnection::close));
    }

    /** Closes the ports and all connections. */
    @Override
    public void close() {
        eventLoop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        threads.shutdown();
    }
}
