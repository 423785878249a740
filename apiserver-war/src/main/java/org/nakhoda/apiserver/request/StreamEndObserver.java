package org.nakhoda.apiserver.request;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;

/** Reports when a streaming response ends. */
public final class StreamEndObserver implements FrameSource {
    private final FrameSource source;
    private final Runnable onEnd;
    private final AtomicBoolean closed = new AtomicBoolean();

    private StreamEndObserver(FrameSource source, Runnable onEnd) {
        this.source = source;
        this.onEnd = onEnd;
    }

    /** The same body, but that it tells when it ends; empty if it is none over time. */
    public static Optional<Body> of(Body body, Runnable onEnd) {
        if (body instanceof Body.Frames frames) {
            return Optional.of(new Body.Frames(frames.contentType(), new StreamEndObserver(frames.source(), onEnd)));
        }
        if (body instanceof Body.Messages messages) {
            return Optional.of(new Body.Messages(messages.text(), new StreamEndObserver(messages.source(), onEnd)));
        }
        if (body instanceof Body.Tunnel tunnel) {
            return Optional.of(new Body.Tunnel(tunnel.in(), tunnel.out(), () -> {
                tunnel.end().run();
                onEnd.run();
            }));
        }
        return Optional.empty();
    }

    @Override
    public boolean mayWait() {
        return source.mayWait();
    }

    @Override
    public byte[] poll() {
        return source.poll();
    }

    @Override
    public boolean ended() {
        return source.ended();
    }

    @Override
    public void onReady(Runnable signal) {
        source.onReady(signal);
    }

    @Override
    public void close() {
        source.close();
        if (closed.compareAndSet(false, true)) {
            onEnd.run();
        }
    }
}
