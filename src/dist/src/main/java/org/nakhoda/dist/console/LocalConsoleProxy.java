package org.nakhoda.dist.console;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.nakhoda.host.UserErrorException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A port on loopback that speaks plain HTTP and leads to the masters: browsers trust localhost, and this process checks the masters'
 * certificates in their place. It adds no credential: who connects is nobody until he logs in.
 */
public final class LocalConsoleProxy implements AutoCloseable {
    public static final int USUAL_PORT = 6480;

    private static final Logger LOG = LoggerFactory.getLogger(LocalConsoleProxy.class);
    private static final Duration LOOK = Duration.ofSeconds(2);

    /** Each has two threads; a browser opens six, and one for each WebSocket. */
    private static final int CONNECTIONS = 512;

    private final List<ServerSocket> ports;
    private final MasterSelector masters;
    private final CookieIsolation cookies;
    private final Set<ProxyConnection> conversations = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "console");
        thread.setDaemon(true);
        return thread;
    });

    private LocalConsoleProxy(List<ServerSocket> ports, ClusterAccess access) {
        this.ports = ports;
        this.masters = new MasterSelector(access);
        this.cookies = new CookieIsolation(ports.get(0).getLocalPort());
    }

    /**
     * @param port 0 for any; empty for the usual one, or any if that is taken
     * @throws UserErrorException if it cannot be had
     */
    public static LocalConsoleProxy open(Optional<Integer> port, ClusterAccess access)
            throws UserErrorException, IOException {
        List<ServerSocket> ports;
        try {
            ports = listen(port.orElse(USUAL_PORT));
        } catch (BindException e) {
            if (port.orElse(0) != 0) {
                throw new UserErrorException("cannot listen on localhost --port " + port.get() + ": " + e.getMessage()
                        + "; choose another port, or 0 for any free port");
            }
            ports = listen(0);
        }
        LocalConsoleProxy console = new LocalConsoleProxy(ports, access);
        ports.forEach(each -> console.threads.execute(() -> console.accept(each)));
        return console;
    }

    /** At both addresses of localhost, or else whoever has the other would be shown the ticket. */
    private static List<ServerSocket> listen(int port) throws IOException {
        ServerSocket first = new ServerSocket(port, CONNECTIONS, InetAddress.getByName("127.0.0.1"));
        try {
            InetAddress ipv6 = InetAddress.getByName("::1");
            return NetworkInterface.getByInetAddress(ipv6) == null
                    ? List.of(first)
                    : List.of(first, new ServerSocket(first.getLocalPort(), CONNECTIONS, ipv6));
        } catch (IOException e) {
            first.close();
            throw e;
        }
    }

    public URI address() {
        return URI.create("http://localhost:" + ports.get(0).getLocalPort());
    }

    private void accept(ServerSocket port) {
        while (!port.isClosed()) {
            try {
                ProxyConnection conversation = new ProxyConnection(port.accept(), masters, cookies, threads);
                if (conversations.size() >= CONNECTIONS) {
                    conversation.close();
                    continue;
                }
                conversations.add(conversation);
                threads.execute(() -> {
                    conversation.carryRequests();
                    conversations.remove(conversation);
                });
            } catch (IOException e) {
                LOG.debug("Failed to accept a connection: {}", e.toString());
            }
        }
    }

    /** Until it is interrupted. */
    public void keepToAReadyMaster() throws InterruptedException {
        // beside the looks, for a master that has fallen silent keeps the question waiting
        Future<Void> learning = threads.submit(this::keepLearning);
        try {
            while (true) {
                Thread.sleep(LOOK.toMillis());
                leaveLostMasters();
            }
        } finally {
            learning.cancel(true);
        }
    }

    /** Often: of a master that has joined since, a lost one cannot tell any more. */
    private Void keepLearning() throws InterruptedException {
        while (true) {
            learnMasters();
            Thread.sleep(LOOK.toMillis());
        }
    }

    void learnMasters() throws InterruptedException {
        masters.learn();
    }

    /** The browser opens anew what is closed here. */
    void leaveLostMasters() {
        masters.reconsider().ifPresent(ready -> conversations.stream()
                .filter(each -> !each.master().orElse(ready).equals(ready))
                .forEach(ProxyConnection::close));
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket port : ports) {
            port.close();
        }
        conversations.forEach(ProxyConnection::close);
        threads.shutdown();
    }
}
