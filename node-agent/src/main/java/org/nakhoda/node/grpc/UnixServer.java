package org.nakhoda.node.grpc;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Services on a socket, for whoever may enter its folder. It takes the place of a socket that was left there. */
public final class UnixServer implements AutoCloseable {
    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("grpc", true), EpollIoHandler.newFactory());
    private final Server server;

    public UnixServer(Path socket, ExecutorService executor, BindableService... services) throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toString()))
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .channelType(EpollServerDomainSocketChannel.class)
                // gRPC sets it by default, and Netty warns at each connection that unix sockets lack it
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .executor(executor);
        for (BindableService service : services) {
            builder.addService(service);
        }
        try {
            Files.deleteIfExists(socket);
            server = builder.build().start();
        } catch (IOException e) {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            throw e;
        }
    }

    /** @throws IOException if another serves there, such as a kubelet on the same machine */
    public static void requireUnused(Path socket) throws IOException {
        if (UnixSocketFile.listens(socket)) {
            throw new IOException("another process listens on " + socket);
        }
    }

    @Override
    public void close() {
        try {
            server.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
