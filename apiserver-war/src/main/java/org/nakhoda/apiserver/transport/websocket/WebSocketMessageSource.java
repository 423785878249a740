package org.nakhoda.apiserver.transport.websocket;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Base64;
import java.util.Queue;
import java.util.function.BiConsumer;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;

/** Cuts an answer over time into messages, and gives them one at a time. */
final class WebSocketMessageSource implements FrameSource {
    private final FrameSource pieces;
    private final BiConsumer<byte[], Queue<byte[]>> cut;
    private final Queue<byte[]> messages = new ArrayDeque<>();

    private WebSocketMessageSource(FrameSource pieces, BiConsumer<byte[], Queue<byte[]>> cut) {
        this.pieces = pieces;
        this.cut = cut;
    }

    /** One message an event: text for JSON, and binary for protobuf, whose length the message itself tells. */
    static Body.Messages ofWatch(Body.Frames events) {
        boolean json = events.contentType().startsWith(ApiResponse.JSON);
        return new Body.Messages(
                json,
                new WebSocketMessageSource(
                        events.source(), json ? WebSocketMessageSource::lines : WebSocketMessageSource::counted));
    }

    /** Bytes as they come. The first message is empty, as Kubernetes' is. */
    static Body.Messages ofLog(Body.Frames log, boolean base64) {
        WebSocketMessageSource source = new WebSocketMessageSource(
                log.source(),
                (piece, into) -> into.add(base64 ? Base64.getEncoder().encode(piece) : piece));
        source.messages.add(new byte[0]);
        return new Body.Messages(base64, source);
    }

    private static void lines(byte[] piece, Queue<byte[]> into) {
        int from = 0;
        for (int at = 0; at < piece.length; at++) {
            if (piece[at] == '\n') {
                into.add(Arrays.copyOfRange(piece, from, at));
                from = at + 1;
            }
        }
    }

    private static void counted(byte[] piece, Queue<byte[]> into) {
        ByteBuffer events = ByteBuffer.wrap(piece);
        while (events.hasRemaining()) {
            byte[] event = new byte[events.getInt()];
            events.get(event);
            into.add(event);
        }
    }

    @Override
    public byte[] poll() {
        byte[] piece = messages.isEmpty() ? pieces.poll() : null;
        if (piece != null) {
            cut.accept(piece, messages);
        }
        return messages.poll();
    }

    @Override
    public boolean mayWait() {
        return pieces.mayWait();
    }

    @Override
    public boolean ended() {
        return pieces.ended();
    }

    @Override
    public void onReady(Runnable signal) {
        if (messages.isEmpty()) {
            pieces.onReady(signal);
        } else {
            signal.run();
        }
    }

    @Override
    public void close() {
        pieces.close();
    }
}
