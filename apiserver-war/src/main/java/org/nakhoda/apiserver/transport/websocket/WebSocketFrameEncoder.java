package org.nakhoda.apiserver.transport.websocket;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;

/**
 * A WebSocket on which this server speaks, as the bytes of its frames (RFC 6455, section 5), for an HTTP engine that knows none. One
 * thread reads and waits for messages; another writes what the client sends, of which only pings and the farewell mean something.
 */
public final class WebSocketFrameEncoder {
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int LAST = 0x80;
    private static final int SHORT = 126;
    private static final int LONG = 127;
    private static final int MASK = 4;
    private static final byte[] NORMAL_CLOSURE = {0x03, (byte) 0xE8};

    private final Body.Messages messages;
    private final Semaphore news = new Semaphore(0);
    private final AtomicReference<byte[]> pong = new AtomicReference<>();
    private final Object sourceLock = new Object();

    private volatile boolean leaving;

    /** Whether the source has been asked for a signal, and has not given it yet. */
    private volatile boolean silent;

    @GuardedBy("sourceLock")
    private boolean closed;

    private WebSocketFrameEncoder(Body.Messages messages) {
        this.messages = messages;
    }

    public static Body.Tunnel of(Body.Messages messages) {
        WebSocketFrameEncoder bytes = new WebSocketFrameEncoder(messages);
        return new Body.Tunnel(bytes.new Said(), bytes.new Heard(), bytes::close);
    }

    private void leave() {
        leaving = true;
        news.release();
    }

    private void close() {
        leave();
        synchronized (sourceLock) {
            closed = true;
            messages.source().close();
        }
    }

    /** Null if there is none now. */
    private byte[] poll() {
        synchronized (sourceLock) {
            if (closed || silent) {
                return null;
            }
            FrameSource source = messages.source();
            byte[] message = source.poll();
            if (message == null && source.ended()) {
                leave();
            } else if (message == null) {
                silent = true;
                source.onReady(() -> {
                    silent = false;
                    news.release();
                });
            }
            return message;
        }
    }

    private static ByteBuffer frame(int opcode, byte[] content) {
        ByteBuffer frame = ByteBuffer.allocate(2 + Long.BYTES + content.length).put((byte) (LAST | opcode));
        if (content.length < SHORT) {
            frame.put((byte) content.length);
        } else if (content.length <= 0xFFFF) {
            frame.put((byte) SHORT).putShort((short) content.length);
        } else {
            frame.put((byte) LONG).putLong(content.length);
        }
        return frame.put(content).flip();
    }

    private final class Said extends InputStream {
        private ByteBuffer frame = ByteBuffer.allocate(0);
        private boolean farewell;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (length > 0 && !frame.hasRemaining()) {
                if (farewell) {
                    return -1;
                }
                frame = next();
            }
            int count = Math.min(length, frame.remaining());
            frame.get(into, from, count);
            return count;
        }

        private ByteBuffer next() throws InterruptedIOException {
            while (!leaving) {
                byte[] answer = pong.getAndSet(null);
                if (answer != null) {
                    return frame(PONG, answer);
                }
                byte[] message = poll();
                if (message != null) {
                    return frame(messages.text() ? TEXT : BINARY, message);
                }
                try {
                    news.acquire();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("the server is stopping");
                }
            }
            farewell = true;
            return frame(CLOSE, NORMAL_CLOSURE);
        }
    }

    /** A frame that is longer than one of control, or has no mask, ends the WebSocket: nobody listens here. */
    private final class Heard extends OutputStream {
        private final byte[] frame = new byte[2 + MASK + SHORT];
        private int filled;

        @Override
        public void write(int octet) {
            if (leaving) {
                return;
            }
            frame[filled++] = (byte) octet;
            int length = frame[1] & LONG;
            if (filled == 2 && (length >= SHORT || (frame[1] & LAST) == 0 || (frame[0] & 0xF) == CLOSE)) {
                leave();
            } else if (filled == 2 + MASK + length) {
                filled = 0;
                if ((frame[0] & 0xF) == PING) {
                    byte[] content = new byte[length];
                    for (int i = 0; i < length; i++) {
                        content[i] = (byte) (frame[2 + MASK + i] ^ frame[2 + i % MASK]);
                    }
                    pong.set(content);
                    news.release();
                }
            }
        }
    }
}
