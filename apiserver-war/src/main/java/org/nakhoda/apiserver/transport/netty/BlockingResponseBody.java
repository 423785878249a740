package org.nakhoda.apiserver.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;

/** A response body for one thread, which blocks while the client is behind. Each write is sent as it is. */
final class BlockingResponseBody extends OutputStream {
    private static final int PIECE = 64 * 1024;
    private static final int AHEAD = 4 * PIECE;

    /** What a piece counts at least, so that tiny ones are few, too. */
    private static final int LEAST = 1024;

    private final HttpExchange exchange;
    private final ClientConnection connection;
    private final Runnable beforeWaiting;
    private final Semaphore room = new Semaphore(AHEAD);
    private volatile boolean gone;

    BlockingResponseBody(HttpExchange exchange, Runnable beforeWaiting) {
        this.exchange = exchange;
        this.connection = exchange.connection();
        this.beforeWaiting = beforeWaiting;
        connection.later(() -> exchange.atTheEnd(() -> {
            gone = true;
            room.release(AHEAD);
        }));
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        for (int done = 0; done < length; done += PIECE) {
            int size = Math.min(PIECE, length - done);
            int counted = Math.max(LEAST, size);
            awaitRoom(counted);
            ByteBuf piece = connection.channel().alloc().heapBuffer(size).writeBytes(bytes, from + done, size);
            if (!connection.later(
                    () -> exchange.send(piece, counted, false).addListener(sent -> room.release(counted)))) {
                piece.release();
                gone = true;
            }
        }
    }

    private void awaitRoom(int size) throws IOException {
        if (!gone && !room.tryAcquire(size)) {
            beforeWaiting.run();
            try {
                room.acquire(size);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the response was cancelled");
            }
        }
        if (gone) {
            throw new IOException("the client disconnected");
        }
    }

    /** The body is whole. Closing does not say so: a writer that fails closes, too. */
    void finish() {
        connection.later(() -> exchange.send(Unpooled.EMPTY_BUFFER, true));
    }
}
