package org.nakhoda.apiserver.request;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends watches, logs, terminals and downloads when the session or certificate that opened them is no longer valid. */
public final class CredentialBoundStreams implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialBoundStreams.class);
    private static final Duration PERIOD = Duration.ofMillis(500);

    /** What ends each, and whether it may go on. */
    private final Map<Runnable, BooleanSupplier> open = new ConcurrentHashMap<>();

    private final BackgroundLoop loop;
    private final ScheduledExecutorService timer;

    public CredentialBoundStreams(Executor executor, ScheduledExecutorService timer) {
        this.loop = new BackgroundLoop("stream credential check", executor, this::check);
        this.timer = timer;
    }

    /** @param holds may wait; while it throws an {@link ApiException}, the answer goes on */
    public ApiResponse whileItHolds(BooleanSupplier holds, ApiResponse answer) {
        Body body = answer.body();
        if (body instanceof Body.Frames frames) {
            body = new Body.Frames(frames.contentType(), watched(new Source(frames.source()), holds));
        } else if (body instanceof Body.Messages messages) {
            body = new Body.Messages(messages.text(), watched(new Source(messages.source()), holds));
        } else if (body instanceof Body.Tunnel tunnel) {
            body = new Body.Tunnel(tunnel.in(), tunnel.out(), watched(new TunnelEnd(tunnel.end()), holds));
        } else if (body instanceof Body.Streamed streamed) {
            body = new Body.Streamed(streamed.contentType(), streamed.size(), out -> write(streamed, out, holds));
        }
        return new ApiResponse(answer.status(), answer.headers(), body);
    }

    private void write(Body.Streamed body, OutputStream out, BooleanSupplier holds) throws IOException {
        AtomicBoolean cut = new AtomicBoolean();
        Runnable end = watched(() -> cut.set(true), holds);
        try {
            body.writer().write(new FilterOutputStream(out) {
                @Override
                public void write(int octet) throws IOException {
                    write(new byte[] {(byte) octet}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    if (cut.get()) {
                        throw new IOException("the client's credential is no longer valid");
                    }
                    out.write(bytes, from, length);
                }
            });
        } finally {
            open.remove(end);
        }
    }

    private <T extends Runnable> T watched(T end, BooleanSupplier holds) {
        open.put(end, holds);
        loop.tick(timer, PERIOD);
        return end;
    }

    private void check() {
        open.forEach((end, holds) -> {
            try {
                if (!holds.getAsBoolean()) {
                    end.run();
                }
            } catch (ApiException e) {
                LOG.debug("Failed to check whether a stream's credential is still valid: {}", e.getMessage());
            }
        });
    }

    @Override
    public void close() {
        loop.close();
    }

    private final class TunnelEnd implements Runnable {
        private final Runnable end;

        TunnelEnd(Runnable end) {
            this.end = end;
        }

        @Override
        public void run() {
            if (open.remove(this) != null) {
                end.run();
            }
        }
    }

    /** Has ended once it is run. */
    private final class Source implements FrameSource, Runnable {
        private final FrameSource source;
        private final AtomicReference<Runnable> waiting = new AtomicReference<>();
        private volatile boolean cut;

        Source(FrameSource source) {
            this.source = source;
        }

        @Override
        public void run() {
            cut = true;
            open.remove(this);
            signal();
        }

        private void signal() {
            Runnable signal = waiting.getAndSet(null);
            if (signal != null) {
                signal.run();
            }
        }

        @Override
        public byte[] poll() {
            return cut ? null : source.poll();
        }

        @Override
        public boolean mayWait() {
            return source.mayWait();
        }

        @Override
        public boolean ended() {
            return cut || source.ended();
        }

        @Override
        public void onReady(Runnable signal) {
            waiting.set(signal);
            if (cut) {
                signal();
            } else {
                source.onReady(this::signal);
            }
        }

        @Override
        public void close() {
            open.remove(this);
            source.close();
        }
    }
}
