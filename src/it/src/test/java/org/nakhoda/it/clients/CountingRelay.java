package org.nakhoda.it.clients;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Carries TCP connections from a port on loopback to a server, TLS untouched, and notes which side ends each first. */
final class CountingRelay implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger endedByServer = new AtomicInteger();
    private final InetSocketAddress server;
    private final ServerSocket listener;

    CountingRelay(URI server) throws IOException {
        this.server = new InetSocketAddress(server.getHost(), server.getPort() < 0 ? 443 : server.getPort());
        this.listener = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        threads.execute(this::accept);
    }

    URI address() {
        return URI.create("https://127.0.0.1:" + listener.getLocalPort());
    }

    int connections() {
        return connections.get();
    }

    /** Ask before the client closes: a server may act on TLS's goodbye before the client's end of TCP is seen here. */
    int endedByServer() {
        return endedByServer.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                connections.incrementAndGet();
                threads.execute(() -> carry(client));
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void carry(Socket client) {
        try (client;
                Socket onward = new Socket(server.getAddress(), server.getPort())) {
            client.setTcpNoDelay(true);
            onward.setTcpNoDelay(true);
            Socket endedFirst = threads.invokeAny(
                    List.<Callable<Socket>>of(() -> copy(client, onward), () -> copy(onward, client)));
            if (endedFirst.equals(onward)) {
                endedByServer.incrementAndGet();
            }
        } catch (IOException | ExecutionException refused) {
            endedByServer.incrementAndGet();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return the one that ended or broke */
    private static Socket copy(Socket from, Socket to) {
        byte[] buffer = new byte[64 * 1024];
        Socket inUse = from;
        try {
            int count;
            while ((count = from.getInputStream().read(buffer)) >= 0) {
                inUse = to;
                to.getOutputStream().write(buffer, 0, count);
                inUse = from;
            }
            return from;
        } catch (IOException e) {
            return inUse;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
