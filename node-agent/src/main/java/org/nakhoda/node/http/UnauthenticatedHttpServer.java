package org.nakhoda.node.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.nakhoda.node.budget.UnauthenticatedConnectionLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves plain HTTP. Every pod can reach these ports without credentials, so they share one thread
 * and a bounded number of connections, each of which gets one response.
 */
public final class UnauthenticatedHttpServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UnauthenticatedHttpServer.class);

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("health", true), EpollIoHandler.newFactory());
    private final UnauthenticatedConnectionLimit connections = new UnauthenticatedConnectionLimit();

    /**
     * @param responses by the request's URI; must not block
     * @return closing it closes the port
     */
    public Channel listen(int port, Function<String, FullHttpResponse> responses) throws IOException {
        return listen(new InetSocketAddress(port), false, responses);
    }

    /** @param shared whether another process of this user may listen there too */
    Channel listen(InetSocketAddress address, boolean shared, Function<String, FullHttpResponse> responses)
            throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(EpollServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(EpollChannelOption.SO_REUSEPORT, shared)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        connections.add(channel);
                        channel.pipeline().addLast(new HttpServerCodec(), new Responder(responses));
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on port " + address.getPort() + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        return bound.channel();
    }

    /** Status 200 or 503. */
    public static FullHttpResponse json(boolean healthy, String body) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                healthy ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
                Unpooled.wrappedBuffer(body.getBytes(StandardCharsets.UTF_8)));
        response.headers().set("Content-Type", "application/json").set("X-Content-Type-Options", "nosniff");
        return response;
    }

    public static FullHttpResponse empty(HttpResponseStatus status) {
        return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status);
    }

    /** Closes all ports and connections. */
    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private static final class Responder extends SimpleChannelInboundHandler<HttpRequest> {
        private final Function<String, FullHttpResponse> responses;
        private boolean responded;

        Responder(Function<String, FullHttpResponse> responses) {
            this.responses = responses;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpRequest request) {
            if (responded) {
                return;
            }
            responded = true;
            FullHttpResponse response = request.decoderResult().isSuccess()
                    ? responses.apply(request.uri())
                    : empty(HttpResponseStatus.BAD_REQUEST);
            HttpUtil.setContentLength(response, response.content().readableBytes());
            HttpUtil.setKeepAlive(response, false);
            context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("Failed to serve a request from {}: {}", context.channel().remoteAddress(), cause.toString());
            context.close();
        }
    }
}
