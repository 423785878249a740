package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.nakhoda.api.settings.IpRange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Message;

/**
 * The cluster's DNS server of this node, on UDP and TCP. The zone is built anew, at the next query, after the cluster
 * changed. Cluster names are answered on the receiving thread, out of memory; only what has to be asked for elsewhere goes
 * to the workers, so that a name server that does not answer never holds up the cluster's own names. Threads and waiting
 * queries are bounded, also for each client; what is beyond is dropped, as UDP allows, and clients ask again.
 */
public final class DnsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DnsServer.class);
    private static final int WORKERS = 64;
    private static final int WORKERS_PER_CLIENT = 16;
    private static final int MAX_CONNECTIONS = 256;

    /** So that one pod cannot hold all connections open. */
    private static final int MAX_CONNECTIONS_PER_CLIENT = 32;

    private static final int MOST_WAITING = 1024;
    private static final int LARGEST_QUERY = 4096;
    private static final int TCP_IDLE_MILLIS = 10_000;

    private final Answers answers;
    private final DatagramSocket udp;
    private final ServerSocket tcp;
    private final ExecutorService askers = Executors.newCachedThreadPool(DnsServer::thread);
    private final FairExecutor<InetAddress> forwarding =
            new FairExecutor<>(askers, WORKERS, WORKERS_PER_CLIENT, MOST_WAITING);
    private final ExecutorService connections = new ThreadPoolExecutor(
            0, MAX_CONNECTIONS, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), DnsServer::thread);
    private final Map<InetAddress, Integer> connectionsByClient = new ConcurrentHashMap<>();

    private DnsServer(InetSocketAddress address, Answers answers) throws IOException {
        this.answers = answers;
        this.udp = new DatagramSocket(address);
        try {
            this.tcp = listen(address);
        } catch (IOException e) {
            udp.close(); // or who tries again would be refused for good
            throw e;
        }
    }

    private static ServerSocket listen(InetSocketAddress address) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        socket.bind(address);
        return socket;
    }

    /** Where the zone's content comes from: what the informers hold now. */
    public record Source(
            String domain,
            List<IpRange> podNetworks,
            Supplier<Collection<Service>> services,
            Supplier<Collection<EndpointSlice>> slices,
            Supplier<Collection<String>> namespaces) {
        Zone zone() {
            return Zone.of(domain, podNetworks, services.get(), slices.get(), namespaces.get());
        }
    }

    /**
     * Starts to listen.
     *
     * @throws IOException if the address cannot be bound; the message names it
     */
    public static DnsServer start(InetAddress address, int port, ZoneCache zone, java.nio.file.Path resolvConf)
            throws IOException {
        return start(address, port, zone, Upstream.fromResolvConf(resolvConf, address.getHostAddress()));
    }

    static DnsServer start(InetAddress address, int port, ZoneCache zone, Upstream upstream) throws IOException {
        DnsServer server;
        try {
            server = new DnsServer(new InetSocketAddress(address, port), new Answers(zone, upstream));
        } catch (IOException e) {
            throw new IOException(
                    "cluster DNS cannot listen on " + address.getHostAddress() + ":" + port + ": " + e.getMessage(), e);
        }
        thread(server::serveUdp).start();
        thread(server::serveTcp).start();
        return server;
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "dns");
        thread.setDaemon(true);
        return thread;
    }

    private void serveUdp() {
        byte[] buffer = new byte[LARGEST_QUERY];
        while (!udp.isClosed()) {
            try {
                DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                udp.receive(packet);
                serve(Arrays.copyOf(buffer, packet.getLength()), (InetSocketAddress) packet.getSocketAddress());
            } catch (IOException e) {
                if (!udp.isClosed()) {
                    LOG.warn("DNS over UDP: {}", e.getMessage());
                }
            } catch (RuntimeException e) {
                LOG.error("a query broke off", e); // and the next one is answered all the same
            }
        }
    }

    private void serve(byte[] bytes, InetSocketAddress from) {
        Query query = Query.of(bytes).orElse(null);
        if (query == null) {
            return;
        }
        Optional<byte[]> answer = answers.known(query, Answers.Transport.UDP);
        if (answer.isPresent()) {
            send(answer.get(), from);
        } else {
            Message message = query.message().orElseThrow();
            forwarding.execute(from.getAddress(), () -> send(answers.ask(message, bytes, Answers.Transport.UDP), from));
        }
    }

    private void send(byte[] answer, SocketAddress to) {
        try {
            udp.send(new DatagramPacket(answer, answer.length, to));
        } catch (IOException e) {
            LOG.debug("an answer was not sent: {}", e.getMessage());
        }
    }

    private void serveTcp() {
        while (!tcp.isClosed()) {
            try {
                Socket socket = tcp.accept();
                socket.setSoTimeout(TCP_IDLE_MILLIS);
                accept(socket);
            } catch (IOException e) {
                if (!tcp.isClosed()) {
                    LOG.warn("DNS over TCP: {}", e.getMessage());
                }
            }
        }
    }

    private void accept(Socket socket) throws IOException {
        InetAddress client = socket.getInetAddress();
        Runnable closed =
                () -> connectionsByClient.computeIfPresent(client, (address, open) -> open == 1 ? null : open - 1);
        try {
            if (connectionsByClient.merge(client, 1, Integer::sum) <= MAX_CONNECTIONS_PER_CLIENT) {
                connections.execute(() -> {
                    try {
                        serve(socket);
                    } finally {
                        closed.run();
                    }
                });
                return;
            }
            LOG.debug("Rejected a connection: {} has {} open", client, MAX_CONNECTIONS_PER_CLIENT);
        } catch (RejectedExecutionException e) {
            LOG.debug("Rejected a connection: {} are open", MAX_CONNECTIONS);
        }
        closed.run();
        socket.close();
    }

    private void serve(Socket socket) {
        try (socket;
                DataInputStream in = new DataInputStream(socket.getInputStream());
                DataOutputStream out = new DataOutputStream(socket.getOutputStream())) {
            while (true) {
                byte[] bytes = new byte[in.readUnsignedShort()];
                in.readFully(bytes);
                Query query = Query.of(bytes).orElse(null);
                if (query == null) {
                    return;
                }
                byte[] answer = answers.known(query, Answers.Transport.TCP)
                        .orElseGet(() -> answers.ask(query.message().orElseThrow(), bytes, Answers.Transport.TCP));
                out.writeShort(answer.length);
                out.write(answer);
                out.flush();
            }
        } catch (IOException e) {
            LOG.debug("DNS over TCP ended: {}", e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        udp.close();
        tcp.close();
        askers.shutdownNow();
        connections.shutdownNow();
    }
}
