package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;

/**
 * Writes a streaming response to its client without holding a thread. A client that is slow leaves its frames in the source, which knows
 * what to do about that.
 *
 * <pre>
 *   its turn --poll--> frames --the kernel has them--> the source is asked for a signal --> its turn
 *                  \--> the source has ended: so does the answer
 * </pre>
 */
final class StreamingResponseWriter {
    /** Messages of a WebSocket are gathered up to this size; other sources gather by themselves. */
    private static final int TURN_BYTES = 32 * 1024;

    private final HttpExchange exchange;
    private final ClientConnection connection;
    private final FrameSource source;

    /** Null unless the client has a WebSocket. */
    private final Body.Messages messages;

    private final Runnable wake;
    private boolean over;

    /** Whether a worker has the source. */
    private boolean lent;

    private StreamingResponseWriter(HttpExchange exchange, Body body) {
        this.exchange = exchange;
        this.connection = exchange.connection();
        this.messages = body instanceof Body.Messages these ? these : null;
        this.source = messages == null ? ((Body.Frames) body).source() : messages.source();
        this.wake = () -> connection.wake(this);
    }

    /** The first frame is written in a later turn, so that the caller can write the head. */
    static void start(HttpExchange exchange, Body body) {
        StreamingResponseWriter pump = new StreamingResponseWriter(exchange, body);
        exchange.atTheEnd(pump::close);
        pump.wake.run();
    }

    /** @return how many bytes were written */
    int turn() {
        if (over) {
            return 0;
        }
        if (source.mayWait()) {
            lent = true;
            connection.line(true).add(task -> pollElsewhere());
            return 0;
        }
        return write(poll());
    }

    private void pollElsewhere() {
        Polled polled = poll();
        connection.later(() -> {
            lent = false;
            if (over) {
                close();
            } else {
                write(polled);
            }
        });
    }

    /** @param fault null if there was none */
    private record Polled(List<byte[]> pieces, int size, boolean ended, Throwable fault) {}

    private Polled poll() {
        List<byte[]> pieces = new ArrayList<>(1);
        int size = 0;
        try {
            do {
                byte[] piece = source.poll();
                if (piece == null) {
                    return new Polled(pieces, size, source.ended(), null);
                }
                pieces.add(piece);
                size += piece.length;
            } while (messages != null && size < TURN_BYTES);
            return new Polled(pieces, size, false, null);
        } catch (RuntimeException | StackOverflowError e) {
            return new Polled(pieces, size, true, e);
        }
    }

    private int write(Polled polled) {
        ChannelFuture sent = null;
        for (byte[] piece : polled.pieces()) {
            sent = exchange.send(frame(Unpooled.wrappedBuffer(piece)), piece.length, false);
        }
        if (polled.fault() != null) {
            exchange.failed(polled.fault());
        } else if (polled.ended()) {
            exchange.send(messages == null ? Unpooled.EMPTY_BUFFER : WebSocketControlFrameHandler.farewell(), 0, true);
        } else if (sent == null) {
            awaitMore();
        } else {
            sent.addListener(done -> awaitMore());
        }
        return polled.size();
    }

    private Object frame(ByteBuf bytes) {
        if (messages == null) {
            return bytes;
        }
        return messages.text() ? new TextWebSocketFrame(bytes) : new BinaryWebSocketFrame(bytes);
    }

    private void awaitMore() {
        if (!over) {
            source.onReady(wake);
        }
    }

    private void close() {
        over = true;
        if (!lent) {
            source.close();
        }
    }
}
