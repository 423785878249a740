package org.nakhoda.node.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyGoAwayFrame;
import io.netty.handler.codec.spdy.SpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * Converts between the messages of {@code v5.channel.k8s.io}, whose first byte is a channel, and the runtime's SPDY streams. Runtimes also
 * speak WebSocket, but only up to version 4, which cannot close standard input.
 */
final class SpdyChannelCodec extends ChannelDuplexHandler {
    /** By the number of its channel; the name in lower case is SPDY's stream type. */
    enum StreamType {
        STDIN(0),
        STDOUT(1),
        STDERR(2),
        ERROR(3),
        RESIZE(4);

        final int channel;

        StreamType(int channel) {
            this.channel = channel;
        }
    }

    /** A message on this channel closes the channel that its payload names. */
    private static final int CLOSE_CHANNEL = 255;

    private static final String NO_STATUS = """
        {"metadata":{},"status":"Failure","reason":"InternalError","code":500,\
        "message":"the container runtime closed the stream without an exit status"}""";

    /** The stream with the index i has the ID 2i + 1. */
    private final List<StreamType> streams;

    private final Runnable ready;
    private int replies;
    private boolean hasStatus;

    /** @param ready runs when the runtime has accepted all streams; it drops what arrives earlier */
    SpdyChannelCodec(List<StreamType> streams, Runnable ready) {
        this.streams = streams;
        this.ready = ready;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        for (int i = 0; i < streams.size(); i++) {
            SpdySynStreamFrame open = new DefaultSpdySynStreamFrame(2 * i + 1, 0, (byte) 0);
            open.headers().set("streamtype", streams.get(i).name().toLowerCase(Locale.ROOT));
            context.write(open);
        }
        context.flush();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        if (frame instanceof SpdyDataFrame data
                && data.content().isReadable()
                && data.streamId() / 2 < streams.size()) {
            StreamType type = streams.get(data.streamId() / 2);
            hasStatus |= type == StreamType.ERROR;
            context.fireChannelRead(message(context, type, data.content()));
            return;
        }
        if (frame instanceof SpdySynReplyFrame && ++replies == streams.size()) {
            ready.run();
        } else if (frame instanceof SpdyGoAwayFrame) {
            context.close();
        }
        ReferenceCountUtil.release(frame);
    }

    /** Clients take a stream that ends without a status for a success. */
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (replies >= streams.size() && !hasStatus) {
            context.fireChannelRead(
                    message(context, StreamType.ERROR, Unpooled.copiedBuffer(NO_STATUS, StandardCharsets.UTF_8)));
        }
        context.fireChannelInactive();
    }

    private static ByteBuf message(ChannelHandlerContext context, StreamType type, ByteBuf payload) {
        ByteBuf message = context.alloc()
                .buffer(1 + payload.readableBytes())
                .writeByte(type.channel)
                .writeBytes(payload);
        payload.release();
        return message;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        if (!bytes.isReadable()) {
            context.write(bytes, promise);
            return;
        }
        int channel = bytes.readUnsignedByte();
        boolean last = channel == CLOSE_CHANNEL && bytes.isReadable();
        int id = streamId(last ? bytes.readUnsignedByte() : channel);
        if (id < 0) {
            bytes.release();
            promise.setSuccess();
        } else {
            context.write(new DefaultSpdyDataFrame(id, last ? bytes.clear() : bytes).setLast(last), promise);
        }
    }

    /** Negative unless a client may write to the channel. */
    private int streamId(int channel) {
        StreamType type = channel == StreamType.STDIN.channel ? StreamType.STDIN : StreamType.RESIZE;
        return channel == type.channel ? 2 * streams.indexOf(type) + 1 : -1;
    }

    /** The runtime closes a connection that has been idle for hours. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            context.writeAndFlush(new DefaultSpdyPingFrame(1));
        } else {
            context.fireUserEventTriggered(event);
        }
    }
}
