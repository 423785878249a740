package org.nakhoda.node.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.SelfSignedCertificate;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The test holds both ends of a tunnel: the client's socket, with TLS, and the runtime's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TunnelEndsTest {
    private static final byte[] MORE_THAN_SOCKETS_HOLD = new byte[16 << 20];
    private static final byte[] STATUS = "exit 7".getBytes(US_ASCII);

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final ExecutorService writers = Executors.newCachedThreadPool();
    private ServerSocket streamingServer;
    private JdkSslContext trusting;
    private Channel listener;
    private volatile Channel accepted;
    private Socket client;
    private Socket runtime;

    @BeforeAll
    void listen() throws Exception {
        new Random(1).nextBytes(MORE_THAN_SOCKETS_HOLD);
        SelfSignedCertificate certificate = new SelfSignedCertificate("localhost");
        SslContext tls = SslContextBuilder.forServer(certificate.key(), certificate.cert())
                .sslProvider(SslProvider.JDK)
                .build();
        trusting = (JdkSslContext) SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(certificate.cert())
                .build();
        certificate.delete();
        streamingServer = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        listener = new ServerBootstrap()
                .group(loop)
                .channel(EpollServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted = channel;
                        channel.pipeline()
                                .addLast("tls", tls.newHandler(channel.alloc()))
                                .addLast("http", new HttpServerCodec())
                                .addLast("whole", new HttpObjectAggregator(1024))
                                .addLast("requests", new Opening());
                    }
                })
                .bind("127.0.0.1", 0)
                .sync()
                .channel();
    }

    private final class Opening extends SimpleChannelInboundHandler<FullHttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            StreamTunnel.open(
                    context.channel(),
                    request,
                    URI.create("http://127.0.0.1:" + streamingServer.getLocalPort() + "/once"));
        }
    }

    @BeforeEach
    void connect() throws IOException {
        client = trusting.context().getSocketFactory().createSocket();
        client.connect(listener.localAddress());
        client.getOutputStream().write("POST /exec HTTP/1.1\r\nUpgrade: SPDY/3.1\r\n\r\n".getBytes(US_ASCII));
        runtime = streamingServer.accept();
        String head =
                "POST /once HTTP/1.1\r\nHost: 127.0.0.1:" + runtime.getLocalPort() + "\r\nUpgrade: SPDY/3.1\r\n\r\n";
        assertThat(runtime.getInputStream().readNBytes(head.length()))
                .asString(US_ASCII)
                .isEqualTo(head);
    }

    @AfterEach
    void disconnect() throws IOException {
        accepted.close();
        runtime.close();
        client.close();
    }

    @AfterAll
    void stop() throws IOException {
        streamingServer.close();
        writers.shutdownNow();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    @Test
    void inputThatHadToWaitArrivesWhole() throws Exception {
        Future<?> input = flood(client);
        awaitBackPressure();

        assertThat(runtime.getInputStream().readNBytes(MORE_THAN_SOCKETS_HOLD.length))
                .isEqualTo(MORE_THAN_SOCKETS_HOLD);
        input.get();
    }

    @Test
    void aClientThatStillWritesWhenTheRuntimeEndsFinishesAndGetsTheStatus() throws Exception {
        Future<?> input = flood(client);
        awaitBackPressure();

        runtime.getOutputStream().write(STATUS);
        runtime.close();

        input.get();
        assertThat(client.getInputStream().readAllBytes()).isEqualTo(STATUS);
        client.close();
        accepted.closeFuture().sync();
    }

    @Test
    void longOutputArrivesWholeThoughTheInputIsNeverRead() throws Exception {
        Future<?> input = flood(client);
        awaitBackPressure();

        Future<?> output = writers.submit(() -> {
            runtime.getOutputStream().write(MORE_THAN_SOCKETS_HOLD);
            runtime.shutdownOutput();
            return null;
        });

        assertThat(client.getInputStream().readAllBytes()).isEqualTo(MORE_THAN_SOCKETS_HOLD);
        output.get();
        input.get();
    }

    @Test
    void aRuntimeThatStillWritesWhenTheClientLeavesFinishesAndSeesTheEnd() throws Exception {
        Future<?> output = flood(runtime);
        assertThat(client.getInputStream().read()).isNotNegative();

        client.close();

        output.get();
        assertThat(runtime.getInputStream().transferTo(OutputStream.nullOutputStream()))
                .isZero();
    }

    private Future<?> flood(Socket from) {
        return writers.submit(() -> {
            from.getOutputStream().write(MORE_THAN_SOCKETS_HOLD);
            return null;
        });
    }

    private void awaitBackPressure() throws Exception {
        while (loop.submit(() -> accepted.config().isAutoRead()).get()) {
            Thread.yield();
        }
    }
}
