package org.nakhoda.bench.cluster;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Future;
import java.net.URI;
import java.util.function.Supplier;
import org.nakhoda.api.builtin.NetworkExcerpts;

/** One HTTP/2 connection to the API server, reopened when it is lost. Used only on its event loop. */
final class ApiConnection {
    /** The stream window of Go's HTTP/2 client. */
    private static final int WINDOW = 4 << 20;

    private static final int HTTPS_PORT = 443;

    /** Receives one response. */
    interface ResponseHandler {
        void onStatus(int status);

        void onData(ByteBuf data);

        /** @param failure null if the response is complete */
        void onEnd(String failure);
    }

    private final EventLoop loop;
    private final Supplier<URI> servers;
    private final SslContext tls;
    private final String token;
    private URI server;
    private ChannelFuture connected;

    /**
     * @param servers asked at each attempt to connect
     * @param token null if the client certificate is the credential
     */
    ApiConnection(EventLoop loop, Supplier<URI> servers, SslContext tls, String token) {
        this.loop = loop;
        this.servers = servers;
        this.tls = tls;
        this.token = token;
    }

    /** @param body null for none; a strategic merge patch for PATCH, otherwise JSON */
    void send(String method, String path, byte[] body, ResponseHandler handler) {
        ChannelFuture connection = connection();
        Http2Headers headers = new DefaultHttp2Headers()
                .method(method)
                .scheme("https")
                .authority(server.getAuthority())
                .path(path)
                .set("accept", "application/json")
                .set("user-agent", "nakhoda-bench");
        if (path.contains(NetworkExcerpts.QUERY) && path.contains("watch=true")) {
            headers.set("accept-encoding", "gzip");
        }
        if (token != null) {
            headers.set("authorization", "Bearer " + token);
        }
        if (body != null) {
            headers.set(
                            "content-type",
                            method.equals("PATCH") ? "application/strategic-merge-patch+json" : "application/json")
                    .setInt("content-length", body.length);
        }

        connection.addListener(done -> {
            if (done.isSuccess()) {
                openStream(connection.channel(), headers, body, handler);
            } else {
                handler.onEnd(done.cause().toString());
            }
        });
    }

    private static void openStream(Channel connection, Http2Headers headers, byte[] body, ResponseHandler handler) {
        StreamReader reader = new StreamReader(handler);
        Future<Http2StreamChannel> opened =
                new Http2StreamChannelBootstrap(connection).handler(reader).open();
        opened.addListener(done -> {
            if (!done.isSuccess()) {
                reader.end(done.cause().toString());
                return;
            }
            Http2StreamChannel stream = opened.getNow();
            stream.write(new DefaultHttp2HeadersFrame(headers, body == null), stream.voidPromise());
            if (body != null) {
                stream.write(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(body), true), stream.voidPromise());
            }
            stream.flush();
        });
    }

    private ChannelFuture connection() {
        if (connected == null || !connected.channel().isOpen()) {
            server = servers.get();
            int port = server.getPort() < 0 ? HTTPS_PORT : server.getPort();
            connected = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            channel.pipeline()
                                    .addLast(
                                            tls.newHandler(channel.alloc(), server.getHost(), port),
                                            Http2FrameCodecBuilder.forClient()
                                                    .initialSettings(Http2Settings.defaultSettings()
                                                            .pushEnabled(false)
                                                            .initialWindowSize(WINDOW))
                                                    .encoderEnforceMaxConcurrentStreams(true)
                                                    .gracefulShutdownTimeoutMillis(0)
                                                    .build(),
                                            new Http2MultiplexHandler(this));
                        }
                    })
                    .connect(server.getHost(), port);
        }
        return connected;
    }

    /** Hands a stream's frames to the handler, and ends it exactly once. */
    private static final class StreamReader extends SimpleChannelInboundHandler<Http2StreamFrame> {
        private final ResponseHandler handler;
        private boolean ended;

        StreamReader(ResponseHandler handler) {
            this.handler = handler;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
            boolean last = false;
            if (frame instanceof Http2HeadersFrame head) {
                handler.onStatus(Integer.parseInt(head.headers().status().toString()));
                last = head.isEndStream();
            } else if (frame instanceof Http2DataFrame data) {
                handler.onData(data.content());
                last = data.isEndStream();
            }
            if (last) {
                end(null);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end("the stream was closed");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(cause.toString());
            var unused = context.close();
        }

        void end(String failure) {
            if (!ended) {
                ended = true;
                handler.onEnd(failure);
            }
        }
    }
}
