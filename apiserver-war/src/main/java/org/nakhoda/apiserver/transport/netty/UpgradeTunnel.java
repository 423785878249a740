package org.nakhoda.apiserver.transport.netty;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries bytes both ways between a client's upgraded connection and another server's. Each direction has a thread that may wait,
 * which is the back-pressure, and neither waits for the other: a server that takes no more input is still heard to its last
 * byte, which may be a command's exit code.
 */
final class UpgradeTunnel {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeTunnel.class);
    private static final int BUFFER = 16 * 1024;

    /** For the server to take what a client has sent before it left. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final HttpExchange exchange;
    private final Body.Tunnel server;
    private final EventLoopContext hall;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** The caller has taken one of the hall's permits for it. */
    UpgradeTunnel(HttpExchange exchange, Body.Tunnel server) {
        this.exchange = exchange;
        this.server = server;
        this.hall = exchange.connection().hall();
    }

    void start(boolean webSocket) {
        EventLoop loop = exchange.connection().channel().eventLoop();
        exchange.atTheEnd(() ->
                loop.schedule(() -> hall.threads().execute(this::close), GRACE.toMillis(), TimeUnit.MILLISECONDS));
        InputStream fromClient = exchange.inflow();
        hall.threads().execute(() -> toServer(fromClient));
        BlockingResponseBody client = new BlockingResponseBody(exchange, () -> {});
        WebSocketKeepAlive pings = new WebSocketKeepAlive(client);
        if (webSocket) {
            WebSocketKeepAlive.during(exchange, () -> hall.threads().execute(pings::ping));
        }
        hall.threads().execute(() -> toClient(client, webSocket ? pings : client));
    }

    private void toServer(InputStream client) {
        byte[] buffer = new byte[BUFFER];
        boolean taken = true;
        try {
            for (int count = client.read(buffer); count >= 0; count = client.read(buffer)) {
                // a client that cannot get rid of its input may never look at the answer
                taken = taken && offer(buffer, count);
            }
        } catch (IOException e) {
            LOG.debug("Client closed a stream: {}", e.toString());
        } finally {
            close();
        }
    }

    private boolean offer(byte[] buffer, int count) {
        try {
            server.out().write(buffer, 0, count);
            return true;
        } catch (IOException e) {
            LOG.debug("Failed to write to a stream's backend: {}", e.toString());
            return false;
        }
    }

    private void toClient(BlockingResponseBody client, OutputStream way) {
        try {
            server.in().transferTo(way);
        } catch (IOException e) {
            LOG.debug("Stream closed: {}", e.toString());
        } finally {
            client.finish();
        }
    }

    private void close() {
        if (!closed.getAndSet(true)) {
            hall.tunnels().release();
            server.end().run();
        }
    }
}
