package org.nakhoda.dist.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.cri.v1.RuntimeServiceGrpc;
import org.nakhoda.node.cri.v1.VersionRequest;
import org.nakhoda.node.cri.v1.VersionResponse;

/** Against real gRPC servers, and what else one may find behind a socket. */
@Timeout(120)
class CriSocketCheckTest {
    /** The first answer of a server on a busy machine takes its time. */
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private static final class Runtime extends RuntimeServiceGrpc.RuntimeServiceImplBase {
        @Override
        public void version(VersionRequest request, StreamObserver<VersionResponse> answer) {
            answer.onNext(VersionResponse.newBuilder().setRuntimeName("tugboat").build());
            answer.onCompleted();
        }
    }

    @Test
    void aRuntimeAnswersAndOneWithoutItsCriDoesNot() throws Exception {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        Server runtime =
                server("runtime.sock", loop).addService(new Runtime()).build().start();
        Server withoutCri = server("bare.sock", loop).build().start();
        try {
            assertThat(CriSocketCheck.fault(directory.resolve("runtime.sock"), LONG))
                    .isEmpty();
            assertThat(CriSocketCheck.fault(directory.resolve("bare.sock"), LONG))
                    .hasValueSatisfying(
                            fault -> assertThat(fault).contains("does not implement CRI", "disabled_plugins"));
        } finally {
            runtime.shutdownNow();
            withoutCri.shutdownNow();
            loop.shutdownGracefully();
        }
    }

    private NettyServerBuilder server(String name, EventLoopGroup loop) {
        return NettyServerBuilder.forAddress(
                        new DomainSocketAddress(directory.resolve(name).toFile()))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop);
    }

    @Test
    void aServerOfAnotherKindIsNoRuntime() throws Exception {
        Path path = directory.resolve("docker.sock");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(path));
            Thread speaking = new Thread(() -> answerOnce(server), "docker");
            speaking.start();

            assertThat(CriSocketCheck.fault(path, LONG))
                    .hasValueSatisfying(fault -> assertThat(fault).contains("does not implement CRI"));
            speaking.join();
        }
    }

    private static void answerOnce(ServerSocketChannel server) {
        try (SocketChannel client = server.accept()) {
            client.read(ByteBuffer.allocate(1024));
            client.write(ByteBuffer.wrap("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII)));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aSocketThatNobodyListensAtAnyMoreIsToldFromNone() throws Exception {
        Path path = directory.resolve("left.sock");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(path));
        }

        assertThat(CriSocketCheck.fault(path, LONG))
                .hasValueSatisfying(fault -> assertThat(fault).contains("no container runtime responds at " + path));
        assertThat(CriSocketCheck.fault(directory.resolve("none.sock"), LONG))
                .hasValueSatisfying(fault ->
                        assertThat(fault).contains("does not exist; start the container runtime", "--cri-socket"));
    }
}
