package org.nakhoda.node.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.util.List;

/**
 * Decodes a client's WebSocket frames (RFC 6455) into their payload, and answers its control frames. Netty's decoder holds a whole frame in
 * memory, but some clients send a file as one frame, so this one passes on whatever has arrived.
 */
final class WebSocketPayloadDecoder extends ByteToMessageDecoder {
    private static final int CONTINUATION = 0;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int MAX_CONTROL_LENGTH = 125;

    private final boolean channels;

    /** Rotated so that its first byte belongs to the next byte of the payload. */
    private int mask;

    /** Of the current data frame. */
    private long remaining;

    /** The first byte of the current message; -1 until it has arrived. */
    private int channel = -1;

    /** @param channels whether a message starts with the number of a channel, which then starts each of its decoded parts */
    WebSocketPayloadDecoder(boolean channels) {
        this.channels = channels;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!context.channel().isActive()) {
            in.skipBytes(in.readableBytes());
        } else if (remaining == 0) {
            header(context, in);
        } else if (channels && channel < 0) {
            channel = unmask(in.readSlice(1)).getUnsignedByte(0);
            remaining--;
        } else {
            int length = (int) Math.min(remaining, in.readableBytes());
            ByteBuf part = context.alloc().buffer(length + 1);
            if (channels) {
                part.writeByte(channel);
            }
            out.add(part.writeBytes(unmask(in.readSlice(length))));
            remaining -= length;
        }
    }

    private void header(ChannelHandlerContext context, ByteBuf in) {
        if (in.readableBytes() < 2) {
            return;
        }
        int first = in.getUnsignedByte(in.readerIndex());
        int second = in.getUnsignedByte(in.readerIndex() + 1);
        int opcode = first & 0x0f;
        int shortLength = second & 0x7f;
        boolean control = opcode >= CLOSE;
        boolean known = control ? opcode <= PONG && shortLength <= MAX_CONTROL_LENGTH : opcode <= BINARY;
        if (!known || (first & 0x70) != 0 || (second & 0x80) == 0) {
            throw corrupted(in);
        }
        int lengthBytes = shortLength == 127 ? Long.BYTES : shortLength == 126 ? Short.BYTES : 0;
        if (in.readableBytes() < 2 + lengthBytes + Integer.BYTES + (control ? shortLength : 0)) {
            return;
        }
        in.skipBytes(2);
        long length =
                lengthBytes == 0 ? shortLength : lengthBytes == Short.BYTES ? in.readUnsignedShort() : in.readLong();
        if (length < 0) {
            throw corrupted(in);
        }
        mask = in.readInt();
        if (control) {
            answer(context, opcode, unmask(in.readSlice(shortLength)));
        } else {
            remaining = length;
            channel = opcode == CONTINUATION ? channel : -1;
        }
    }

    private static void answer(ChannelHandlerContext context, int opcode, ByteBuf payload) {
        if (opcode == CLOSE) {
            context.channel()
                    .writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE))
                    .addListener(ChannelFutureListener.CLOSE);
        } else if (opcode == PING && context.channel().isWritable()) {
            context.channel().writeAndFlush(new PongWebSocketFrame(payload.copy()));
        }
    }

    /** In place. */
    private ByteBuf unmask(ByteBuf payload) {
        long wide = (long) mask << Integer.SIZE | Integer.toUnsignedLong(mask);
        int i = 0;
        for (; i + Long.BYTES <= payload.writerIndex(); i += Long.BYTES) {
            payload.setLong(i, payload.getLong(i) ^ wide);
        }
        for (; i < payload.writerIndex(); i++) {
            mask = Integer.rotateLeft(mask, Byte.SIZE);
            payload.setByte(i, payload.getByte(i) ^ mask);
        }
        return payload;
    }

    private static CorruptedFrameException corrupted(ByteBuf in) {
        in.skipBytes(in.readableBytes());
        return new CorruptedFrameException("invalid WebSocket frame");
    }
}
