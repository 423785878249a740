package org.nakhoda.apiserver.testing;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2HeadersDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A connection on which a test writes the frames of HTTP/2 by hand, right or wrong. */
public final class RawHttp2Client implements AutoCloseable {
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RESET = 3;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int GOAWAY = 7;
    public static final int CONTINUATION = 9;
    public static final int END_STREAM = 1;
    public static final int END_HEADERS = 4;
    public static final int LARGEST_FRAME = 16_384;

    public final RawHttp1Client raw;
    private final Http2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(false);
    private int stream = -1;

    /** @param window how many bytes of each answer the server may send */
    public RawHttp2Client(RawHttp1Client raw, int window) throws IOException {
        this.raw = raw;
        raw.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        send(
                SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6).putShort((short) 4).putInt(window).array());
    }

    public static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    public void send(int type, int flags, int id, byte[] payload) throws IOException {
        raw.send(frame(type, flags, id, payload));
    }

    /** @param more names and values in turns */
    public static byte[] block(String method, String uri, String... more) {
        List<String> all = new ArrayList<>(List.of(
                ":method",
                method,
                ":scheme",
                "https",
                ":path",
                uri,
                "authorization",
                "Bearer " + TestHttpServer.TOKEN));
        all.addAll(List.of(more));
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (int i = 0; i < all.size(); i++) {
            if (i % 2 == 0) {
                block.write(0);
            }
            literal(all.get(i), block);
        }
        return block.toByteArray();
    }

    /** RFC 7541, section 5.2. */
    private static void literal(String text, ByteArrayOutputStream block) {
        block.write(Math.min(127, text.length()));
        for (int rest = text.length() - 127; rest >= 0; rest = rest < 128 ? -1 : rest >> 7) {
            block.write(rest < 128 ? rest : rest | 128);
        }
        block.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Begins a request, which is whole if it is a GET. @return its stream */
    public int ask(String method, String uri, String... more) throws IOException {
        stream += 2;
        byte[] block = block(method, uri, more);
        for (int at = 0; at < block.length; at += LARGEST_FRAME) {
            int end = Math.min(block.length, at + LARGEST_FRAME);
            int flags = (at == 0 && method.equals("GET") ? END_STREAM : 0) | (end == block.length ? END_HEADERS : 0);
            send(at == 0 ? HEADERS : CONTINUATION, flags, stream, Arrays.copyOfRange(block, at, end));
        }
        return stream;
    }

    public void reset(int id) throws IOException {
        send(RESET, 0, id, new byte[] {0, 0, 0, 8});
    }

    /** What the server says next of a stream: a status, or {@code reset} or {@code goaway} with the error's name. */
    public String outcome(int id) throws IOException, Http2Exception {
        while (true) {
            int head = raw.in.readInt();
            raw.in.readByte();
            int of = raw.in.readInt();
            ByteBuf payload = Unpooled.wrappedBuffer(raw.in.readNBytes(head >>> 8));
            String outcome =
                    switch (head & 0xFF) {
                        case HEADERS ->
                            decoder.decodeHeaders(of, payload).status().toString();
                        case RESET -> "reset " + Http2Error.valueOf(payload.getInt(0));
                        case GOAWAY -> "goaway " + Http2Error.valueOf(payload.getInt(4));
                        default -> null;
                    };
            if (outcome != null && (of == id || of == 0)) {
                return outcome;
            }
        }
    }

    @Override
    public void close() throws IOException {
        raw.close();
    }
}
