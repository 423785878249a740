package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;

/**
 * Tells when a frame of HTTP/2 has come whole, and with a request's head all frames of it. Netty keeps the parts of either for as
 * long as it takes, and does not tell of every frame: not of those that it passes over, as for a stream that has ended.
 */
final class Http2FrameCompletionTracker extends ChannelInboundHandlerAdapter {
    private static final int PREFACE = 24;

    private final ClientConnection connection;
    private final ByteBuf header =
            Unpooled.wrappedBuffer(new byte[Http2CodecUtil.FRAME_HEADER_LENGTH]).clear();

    /** Bytes up to the next frame's header. */
    private int payload = PREFACE;

    private boolean inHead;

    Http2FrameCompletionTracker(ClientConnection connection) {
        this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        int end = bytes.writerIndex();
        int whole = -1;
        for (int at = bytes.readerIndex(); at < end; ) {
            int taken = Math.min(end - at, payload > 0 ? payload : header.writableBytes());
            if (payload > 0) {
                payload -= taken;
            } else if (!header.writeBytes(bytes, at, taken).isWritable()) {
                begin();
            }
            at += taken;
            if (payload == 0 && !header.isReadable() && !inHead) {
                whole = at;
            }
        }
        if (whole >= 0) {
            connection.decodedBut(end - whole);
        }
        context.fireChannelRead(bytes);
    }

    private void begin() {
        payload = header.readUnsignedMedium();
        byte type = header.readByte();
        inHead = (type == Http2FrameTypes.HEADERS || type == Http2FrameTypes.CONTINUATION)
                && (header.readByte() & Http2Flags.END_HEADERS) == 0;
        header.clear();
    }
}
