package org.nakhoda.node.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyVersion;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import org.nakhoda.node.server.SpdyChannelCodec.StreamType;

/**
 * Serves the WebSocket protocols that runtimes lack, over a SPDY connection to the runtime: {@code v5.channel.k8s.io} for exec and attach, and
 * tunnelled SPDY for port forwarding. This handler is on the runtime's connection. It accepts the client's upgrade when the runtime is ready,
 * and leaves the relaying to a {@link StreamTunnel}.
 */
final class WebSocketTranslator extends ChannelInboundHandlerAdapter {
    private static final String CHANNELS = "v5.channel.k8s.io";
    private static final String PORT_FORWARD = "SPDY/3.1+portforward.k8s.io";
    private static final String ACCEPT_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int PING_SECONDS = 60;

    // Netty's defaults, except that a chunk holds a whole write of the runtime
    private static final int MAX_CHUNK = 64 * 1024;
    private static final int MAX_HEADERS = 16 * 1024;
    private static final int COMPRESSION_LEVEL = 6;
    private static final int WINDOW_BITS = 15;
    private static final int MEMORY_LEVEL = 8;

    private final Channel client;
    private final String key;

    /** Empty for port forwarding. */
    private final List<StreamType> streams;

    private boolean accepted;

    private WebSocketTranslator(Channel client, String key, List<StreamType> streams) {
        this.client = client;
        this.key = key;
        this.streams = streams;
    }

    /**
     * Translates if the client offers a protocol that needs it, and otherwise connects it to the runtime as it is.
     *
     * @param streams those that the runtime expects; empty for port forwarding
     */
    static void open(Channel client, FullHttpRequest request, URI target, List<StreamType> streams) {
        String key = request.headers().get(HttpHeaderNames.SEC_WEBSOCKET_KEY);
        if (key == null
                || !request.headers().containsValue(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, protocol(streams), false)) {
            StreamTunnel.open(client, request, target);
            return;
        }
        StreamTunnel.connect(client, target, server -> {
            server.pipeline().addFirst(new HttpResponseDecoder(), new WebSocketTranslator(client, key, streams));
            client.closeFuture().addListener(closed -> {
                if (client.pipeline().get(StreamTunnel.class) == null) {
                    server.close();
                }
            });
            server.writeAndFlush(
                    ascii("POST " + StreamTunnel.requestTarget(target) + " HTTP/1.1\r\nHost: " + target.getAuthority()
                            + "\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: "
                            + (streams.isEmpty() ? "portforward.k8s.io" : "v4.channel.k8s.io")
                            + "\r\nContent-Length: 0\r\n\r\n"));
            server.config().setAutoRead(true);
        });
    }

    private static String protocol(List<StreamType> streams) {
        return streams.isEmpty() ? PORT_FORWARD : CHANNELS;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf) {
            context.fireChannelRead(message);
            return;
        }
        if (message instanceof HttpResponse response
                && !response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS)) {
            context.close();
        } else if (message instanceof LastHttpContent && context.channel().isActive()) {
            upgraded(context);
        }
        ReferenceCountUtil.release(message);
    }

    private void upgraded(ChannelHandlerContext context) {
        if (streams.isEmpty()) {
            accept(context.channel());
        } else {
            SpdyFrameCodec frames = new SpdyFrameCodec(
                    SpdyVersion.SPDY_3_1, MAX_CHUNK, MAX_HEADERS, COMPRESSION_LEVEL, WINDOW_BITS, MEMORY_LEVEL);
            // keeps its buffer within the agent's small pooled chunks
            frames.setDiscardAfterReads(1);
            context.pipeline()
                    .addBefore(context.name(), null, frames)
                    .addBefore(context.name(), null, new SpdyInputWindow())
                    .addBefore(context.name(), null, new IdleStateHandler(0, PING_SECONDS, 0))
                    .addBefore(context.name(), null, new SpdyChannelCodec(streams, () -> accept(context.channel())));
        }
        context.pipeline().remove(HttpResponseDecoder.class);
    }

    private void accept(Channel server) {
        if (!client.isActive()) {
            return;
        }
        accepted = true;
        respond("101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: "
                + acceptValue(key) + "\r\nSec-WebSocket-Protocol: " + protocol(streams) + "\r\n\r\n");
        client.pipeline()
                .addLast(
                        new WebSocket13FrameEncoder(false),
                        new BinaryFrames(),
                        new WebSocketPayloadDecoder(!streams.isEmpty()));
        StreamTunnel.relay(client, server);
        // clients take an empty message on the first channel that they can read for the start of the session
        streams.stream()
                .filter(type -> type != StreamType.STDIN)
                .findFirst()
                .ifPresent(type -> client.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {(byte) type.channel})));
    }

    /** Writes past the HTTP codec. */
    private ChannelFuture respond(String statusAndRest) {
        return client.pipeline().context("http").writeAndFlush(ascii("HTTP/1.1 " + statusAndRest));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (accepted) {
            client.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
            context.fireChannelInactive();
        } else if (client.isActive()) {
            respond("502 Bad Gateway\r\nConnection: close\r\n\r\nthe container runtime refused the stream")
                    .addListener(ChannelFutureListener.CLOSE);
        }
    }

    private static String acceptValue(String key) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1")
                            .digest((key + ACCEPT_GUID).getBytes(StandardCharsets.ISO_8859_1)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ByteBuf ascii(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
    }

    /** Sends each buffer as one message. An empty one only tells its writer when all before it is written. */
    private static final class BinaryFrames extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            context.write(
                    message instanceof ByteBuf bytes && bytes.isReadable() ? new BinaryWebSocketFrame(bytes) : message,
                    promise);
        }
    }
}
