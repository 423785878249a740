package org.nakhoda.apiserver.transport.servlet;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a streaming response to its client. It holds a thread only while there is something to write and the client takes it; a client that
 * is slow leaves its frames in the source, which knows what to do about that.
 *
 * <pre>
 *   source ready --> [write, flush]* --> client not ready: the container calls when it is
 *                                    --> nothing left:     the source calls when there is more
 *                                    --> ended, or the client is gone: complete, close the source
 * </pre>
 *
 * One of the two calls back at a time, so {@link #run} is never entered twice at once.
 */
final class ServletStreamWriter implements WriteListener, AsyncListener, Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ServletStreamWriter.class);

    private final Runnable complete;
    private final ServletOutputStream out;
    private final FrameSource source;
    private final Executor executor;
    private final AtomicBoolean finished = new AtomicBoolean();
    private boolean unflushed;

    private ServletStreamWriter(Runnable complete, ServletOutputStream out, FrameSource source, Executor executor) {
        this.complete = complete;
        this.out = out;
        this.source = source;
        this.executor = executor;
    }

    static void start(AsyncContext context, FrameSource source, Executor executor) throws IOException {
        context.setTimeout(0);
        ServletStreamWriter pump =
                new ServletStreamWriter(context::complete, context.getResponse().getOutputStream(), source, executor);
        context.addListener(pump);
        pump.unflushed = true;
        pump.out.setWriteListener(pump);
    }

    @Override
    public void onWritePossible() {
        run();
    }

    @Override
    public void run() {
        try {
            while (!finished.get() && out.isReady()) {
                byte[] piece = source.poll();
                if (piece != null) {
                    out.write(piece);
                    unflushed = true;
                } else if (unflushed) {
                    unflushed = false;
                    out.flush();
                } else if (source.ended()) {
                    finish();
                } else {
                    source.onReady(this::handOver);
                    return;
                }
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Watch client disconnected: {}", e.toString());
            finish();
        } catch (RuntimeException e) {
            LOG.error("Streaming response failed", e);
            finish();
        }
    }

    private void handOver() {
        try {
            executor.execute(this);
        } catch (RejectedExecutionException e) {
            LOG.debug("Closing a streaming response: the server is stopping");
            finish();
        }
    }

    private void finish() {
        if (finished.compareAndSet(false, true)) {
            source.close();
            try {
                complete.run();
            } catch (IllegalStateException e) {
                LOG.debug("Servlet container had already completed the response: {}", e.toString());
            }
        }
    }

    @Override
    public void onError(Throwable fault) {
        LOG.debug("Failed to write to a watch client: {}", fault.toString());
        finish();
    }

    @Override
    public void onComplete(AsyncEvent event) {
        if (finished.compareAndSet(false, true)) {
            source.close();
        }
    }

    @Override
    public void onError(AsyncEvent event) {
        finish();
    }

    @Override
    public void onTimeout(AsyncEvent event) {
        finish();
    }

    @Override
    public void onStartAsync(AsyncEvent event) {}
}
