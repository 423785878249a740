package org.nakhoda.apiserver.transport.servlet;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpUpgradeHandler;
import jakarta.servlet.http.WebConnection;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.transport.netty.WebSocketKeepAlive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the bytes of an upgraded connection at the application server's port. Each direction has a thread of the master's, which
 * may wait; none of the server's does. The server makes it, and calls {@link #init} when the answer's head is out.
 */
public class ServletTunnel implements HttpUpgradeHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ServletTunnel.class);
    private static final int BUFFER = 16 * 1024;

    private final CompletableFuture<WebConnection> connection = new CompletableFuture<>();
    private final Semaphore readable = new Semaphore(0);

    private volatile boolean over;

    /** @param pinged whether it is a WebSocket */
    void carry(Body.Tunnel server, boolean pinged, Executor threads) {
        threads.execute(() -> {
            try {
                WebConnection client = connection.get(WebSocketKeepAlive.PERIOD.toSeconds(), TimeUnit.SECONDS);
                OutputStream plain = new Flushing(client.getOutputStream());
                WebSocketKeepAlive pings = new WebSocketKeepAlive(plain);
                threads.execute(() -> toClient(server.in(), pinged ? pings : plain));
                toServer(client.getInputStream(), server.out(), pinged ? pings::ping : () -> {});
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
                LOG.debug("Client closed a stream: {}", e.toString());
            } finally {
                server.end().run();
                connection.thenAccept(ServletTunnel::close);
            }
        });
    }

    @Override
    public void init(WebConnection client) {
        try {
            client.getInputStream().setReadListener(new Arrivals());
            connection.complete(client);
        } catch (IOException e) {
            connection.completeExceptionally(e);
        }
    }

    private void toServer(ServletInputStream client, OutputStream server, Runnable idle)
            throws IOException, InterruptedException {
        byte[] buffer = new byte[BUFFER];
        while (!over) {
            if (!readable.tryAcquire(WebSocketKeepAlive.PERIOD.toSeconds(), TimeUnit.SECONDS)) {
                idle.run();
                continue;
            }
            while (!over && client.isReady()) {
                int count = client.read(buffer);
                if (count < 0) {
                    return;
                }
                offer(server, buffer, count);
            }
        }
    }

    /** A server that takes no more is still heard to its last byte, which may be a command's exit code. */
    private static void offer(OutputStream server, byte[] bytes, int count) {
        try {
            server.write(bytes, 0, count);
        } catch (IOException e) {
            LOG.debug("Failed to write to a stream's backend: {}", e.toString());
        }
    }

    private void toClient(InputStream server, OutputStream client) {
        try {
            server.transferTo(client);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Stream closed: {}", e.toString());
        } finally {
            destroy();
        }
    }

    @Override
    public void destroy() {
        over = true;
        readable.release();
    }

    private static void close(WebConnection client) {
        try {
            client.close();
        } catch (Exception e) {
            LOG.debug("Server had already closed a stream: {}", e.toString());
        }
    }

    private final class Arrivals implements ReadListener {
        @Override
        public void onDataAvailable() {
            readable.release();
        }

        @Override
        public void onAllDataRead() {
            destroy();
        }

        @Override
        public void onError(Throwable fault) {
            destroy();
        }
    }

    private static final class Flushing extends FilterOutputStream {
        Flushing(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
            out.flush();
        }
    }
}
