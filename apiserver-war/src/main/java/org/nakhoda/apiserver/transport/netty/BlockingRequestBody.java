package org.nakhoda.apiserver.transport.netty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;

/** A request body for a thread that may block on it. The client is held back while the reader is behind. */
final class BlockingRequestBody extends InputStream {
    private static final int AHEAD = 64 * 1024;

    /** What it may hold: a client that is held back has its window left. */
    static final int WEIGHT = AHEAD + TransportLimits.WINDOW;

    private final ClientConnection connection;
    private final ResponseChannel wire;
    private final Object lock = new Object();

    /** On the heap, so that it needs no release. */
    @GuardedBy("lock")
    private final ByteBuf waiting = Unpooled.buffer(0);

    @GuardedBy("lock")
    private boolean whole;

    @GuardedBy("lock")
    private boolean broken;

    @GuardedBy("lock")
    private boolean heldBack;

    BlockingRequestBody(ClientConnection connection, ResponseChannel wire) {
        this.connection = connection;
        this.wire = wire;
    }

    void add(ByteBuf piece, boolean last) {
        synchronized (lock) {
            if (broken) {
                return;
            }
            waiting.discardSomeReadBytes().writeBytes(piece, piece.readerIndex(), piece.readableBytes());
            whole = last;
            lock.notifyAll();
        }
        regulate();
    }

    private void regulate() {
        boolean wanted;
        synchronized (lock) {
            if (broken) {
                return;
            }
            wanted = whole || waiting.readableBytes() < AHEAD;
            heldBack = !wanted;
        }
        wire.reading(wanted);
    }

    /** Nothing more comes; what has come can still be read. */
    void breakOff() {
        synchronized (lock) {
            broken = true;
            lock.notifyAll();
        }
    }

    boolean isWhole() {
        synchronized (lock) {
            return whole;
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        int count;
        boolean hungry;
        synchronized (lock) {
            if (length > 0 && !awaitLocked()) {
                return -1;
            }
            count = Math.min(length, waiting.readableBytes());
            waiting.readBytes(bytes, from, count);
            hungry = heldBack && waiting.readableBytes() < AHEAD;
            heldBack &= !hungry;
        }
        if (hungry) {
            connection.later(this::regulate);
        }
        return count;
    }

    /** @return false at the end */
    @GuardedBy("lock")
    private boolean awaitLocked() throws IOException {
        while (!waiting.isReadable() && !whole) {
            if (broken) {
                throw new IOException("the client disconnected");
            }
            try {
                lock.wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the request was cancelled");
            }
        }
        return waiting.isReadable();
    }
}
