package org.nakhoda.apiserver.transport.netty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps a WebSocket alive over idle time, after which proxies and firewalls drop a connection: a browser's script cannot send pings.
 * As a stream it carries another server's frames to the client, and puts its pings between them (RFC 6455, section 5.2).
 */
public final class WebSocketKeepAlive extends OutputStream {
    public static final Duration PERIOD = Duration.ofSeconds(30);

    private static final byte[] PING = {(byte) 0x89, 0};

    private final OutputStream client;
    private final ReentrantLock writeLock = new ReentrantLock();

    /** Bytes of the present frame's head that have gone by; 0 between frames and in a payload. */
    @GuardedBy("writeLock")
    private int head;

    @GuardedBy("writeLock")
    private int lengthBytes;

    /** Of the present frame's payload, what is still to come. */
    @GuardedBy("writeLock")
    private long payload;

    public WebSocketKeepAlive(OutputStream client) {
        this.client = client;
    }

    /** Runs a task that does not wait on the connection's thread, after each period until the exchange is over. */
    static void during(HttpExchange exchange, Runnable ping) {
        ScheduledFuture<?> ticks = exchange.connection()
                .channel()
                .eventLoop()
                .scheduleWithFixedDelay(ping, PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        exchange.atTheEnd(() -> ticks.cancel(false));
    }

    /** Does nothing in the midst of a frame, when the connection is not idle. May wait for the client. */
    public void ping() {
        if (writeLock.tryLock()) {
            try {
                if (head == 0 && payload == 0) {
                    client.write(PING);
                }
            } catch (IOException e) {
                // the client is gone, and its tunnel is ending
            } finally {
                writeLock.unlock();
            }
        }
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        writeLock.lock();
        try {
            int at = from;
            while (at < from + length) {
                if (head == 0 && payload > 0) {
                    int passed = (int) Math.min(payload, from + length - at);
                    payload -= passed;
                    at += passed;
                } else {
                    inHeadLocked(bytes[at++] & 0xFF);
                }
            }
            client.write(bytes, from, length);
        } finally {
            writeLock.unlock();
        }
    }

    /** A server's frames have no mask. */
    @GuardedBy("writeLock")
    private void inHeadLocked(int octet) {
        head++;
        if (head == 2) {
            int small = octet & 0x7F;
            lengthBytes = small == 127 ? Long.BYTES : small == 126 ? Short.BYTES : 0;
            payload = lengthBytes == 0 ? small : 0;
        } else if (head > 2) {
            payload = payload << Byte.SIZE | octet;
        }
        if (head >= 2 && head == 2 + lengthBytes) {
            head = 0;
        }
    }
}
