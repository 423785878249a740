package org.nakhoda.node.grpc;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The connection to the socket of the runtime or of a driver. It may be opened before that is there and outlives its restarts:
 * a call while there is nobody fails as unavailable.
 */
public final class UnixChannel implements AutoCloseable {
    /** Lists of many containers are large, and ExecSync returns up to 16 MiB for each of two streams. */
    private static final int MAX_MESSAGE = 33 * 1024 * 1024;

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("grpc", true), EpollIoHandler.newFactory());
    private final ManagedChannel channel;

    public UnixChannel(Path socket, ExecutorService executor) {
        channel = NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toString()))
                .eventLoopGroup(loop)
                .channelType(EpollDomainSocketChannel.class)
                // gRPC sets it by default, and Netty warns at each connection that unix sockets lack it
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .executor(executor)
                .usePlaintext()
                // a socket's path is no host name
                .overrideAuthority("localhost")
                .maxInboundMessageSize(MAX_MESSAGE)
                .build();
    }

    public ManagedChannel channel() {
        return channel;
    }

    /** Tries to connect now instead of when the back-off after the last failure is over. */
    public void retryNow() {
        channel.resetConnectBackoff();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
