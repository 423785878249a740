package org.nakhoda.dist.console;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which master the browser's connections are led to: the same one for as long as it is ready, or no other is. */
final class MasterSelector {
    private static final Logger LOG = LoggerFactory.getLogger(MasterSelector.class);
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int HTTPS = 443;

    private final ClusterCredentials access;
    private final EventLoopGroup eventLoop;

    /** The present one first. */
    private final AtomicReference<List<URI>> masters;

    /** A TLS connection whose handshake is complete. */
    record MasterConnection(URI url, Channel channel) {}

    MasterSelector(ClusterCredentials access, EventLoopGroup eventLoop) {
        this.eventLoop = eventLoop;
        this.access = access;
        this.masters = new AtomicReference<>(access.masters());
    }

    /** Connects without any credential. Blocks, so it must not run on the event loop. */
    MasterConnection connect() throws IOException {
        List<String> troubles = new ArrayList<>();
        for (URI master : masters.get()) {
            try {
                Channel channel = connect(master);
                if (!troubles.isEmpty()) {
                    choose(master);
                }
                return new MasterConnection(master, channel);
            } catch (IOException e) {
                troubles.add(master + ": " + e.getMessage());
            }
        }
        throw new IOException("no master responds: " + String.join("; ", troubles));
    }

    private Channel connect(URI master) throws IOException {
        int port = master.getPort() < 0 ? HTTPS : master.getPort();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(master.getHost()), port);
        SSLEngine engine = access.anonymous().createSSLEngine(master.getHost(), port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        SslHandler tls = new SslHandler(engine);
        tls.setHandshakeTimeoutMillis(TIMEOUT_MILLIS);
        ChannelFuture connected = new Bootstrap()
                .group(eventLoop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, TIMEOUT_MILLIS)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(tls, new CloseOnError());
                    }
                })
                .connect(address);
        await(connected);
        await(tls.handshakeFuture());
        return connected.channel();
    }

    private static void await(Future<?> future) throws IOException {
        if (!future.awaitUninterruptibly().isSuccess()) {
            throw new IOException(future.cause().getMessage(), future.cause());
        }
    }

    private void choose(URI master) {
        masters.updateAndGet(
                all -> Stream.concat(Stream.of(master), all.stream()).distinct().toList());
    }

    /** Asks which masters there are by now. */
    void learn() throws InterruptedException {
        try {
            List<URI> told = access.mastersKnownTo(masters.get().get(0));
            if (!told.isEmpty()) {
                masters.updateAndGet(all -> Stream.of(all.subList(0, 1), access.masters(), told)
                        .flatMap(List::stream)
                        .distinct()
                        .toList());
            }
        } catch (IOException e) {
            LOG.debug("Failed to list the masters: {}", e.toString());
        }
    }

    /**
     * Goes on to another if the present one is not ready. A master whose machine is lost closes no connection: only this finds it out.
     *
     * @return the one to be at; empty if there is no choice, or none is ready
     */
    Optional<URI> reconsider() {
        List<URI> all = masters.get();
        // to leave the present one ends its terminals: one slow answer is no reason for that
        Optional<URI> ready = all.size() < 2
                ? Optional.empty()
                : Stream.concat(all.stream().limit(1), all.stream())
                        .filter(this::isReady)
                        .findFirst();
        ready.ifPresent(this::choose);
        return ready;
    }

    private boolean isReady(URI master) {
        Channel channel;
        try {
            channel = connect(master);
        } catch (IOException e) {
            return false;
        }
        CompletableFuture<Boolean> ready = new CompletableFuture<>();
        channel.closeFuture().addListener(closed -> ready.complete(false));
        channel.pipeline().addLast(new HttpClientCodec(), new SimpleChannelInboundHandler<HttpObject>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
                ready.complete(message instanceof HttpResponse response
                        && response.status().equals(HttpResponseStatus.OK));
            }
        });
        HttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/readyz");
        request.headers().set(HttpHeaderNames.HOST, master.getAuthority());
        channel.writeAndFlush(request);
        try {
            return ready.completeOnTimeout(false, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        } finally {
            channel.close();
        }
    }

    /** Closes the connection on a TLS or network error, which Netty would otherwise print on the user's terminal. */
    private static final class CloseOnError extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("Connection to {} failed: {}", context.channel().remoteAddress(), cause.toString());
            context.close();
        }
    }
}
