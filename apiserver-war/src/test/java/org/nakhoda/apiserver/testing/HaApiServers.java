package org.nakhoda.apiserver.testing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.memory.MemoryMasters;
import org.nakhoda.apiserver.memory.MemoryStore;
import org.nakhoda.apiserver.proxy.TestPki;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.server.ApiServer;
import org.nakhoda.apiserver.transport.invm.InVmControlPlane;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.controllers.ControllerManager;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.db.identity.MasterTlsIdentity;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.ChangeStreamOutput;
import org.nakhoda.db.peer.PeerException;
import org.nakhoda.db.peer.PeerRequest;
import org.nakhoda.db.peer.PeerServer;
import org.nakhoda.db.peer.PeerService;
import org.nakhoda.db.peer.RequestForwarder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The API servers of masters {@code a} and {@code b} in one JVM, each over its own store and reached by the other at its port. */
public final class HaApiServers implements AutoCloseable {
    private static final String ADDRESS = "127.0.0.1";

    // so long that a busy machine is not taken for a dead master
    private static final Duration CONNECTING = Duration.ofSeconds(30);
    private static final Duration FAREWELL = Duration.ofSeconds(5);

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
    private final Path data = Files.createTempDirectory("masters");
    private final Map<String, Node> nodes = new TreeMap<>();
    public final MemoryMasters masters = new MemoryMasters();

    /** One master. */
    public final class Node {
        public final String name;
        public final MemoryStore store;
        public final ApiServer server;
        public final X509Certificate certificate;
        /** Methods and paths that came from the other master. */
        public final List<String> asked = new CopyOnWriteArrayList<>();

        private final PeerServer port;
        private final RequestForwarder delegations;
        /** What a request of another master meets on its way in. */
        public volatile Runnable way = () -> {};

        public Node(String name, MemoryStore store, Map<String, String> further) throws IOException {
            this.name = name;
            this.store = store;
            Path own = Files.createDirectories(data.resolve(name + "/pki"));
            certificate = Keys.ALL.copyTo(own, name);
            SSLContext tls = MasterTlsIdentity.context(own);
            int peerPort = FreePorts.on(ADDRESS);
            int apiPort = FreePorts.on(ADDRESS); // nobody listens there
            masters.add(new Member(name, ADDRESS, apiPort, peerPort, 2, 3));
            delegations = new RequestForwarder(tls, CONNECTING, FAREWELL);
            store.masters(masters.seenBy(name, delegations));
            Map<String, String> settings = new HashMap<>(TestDataDirectory.settings(data.resolve(name)));
            settings.put("node-name", name);
            settings.put("api-port", Integer.toString(apiPort));
            settings.putAll(further);
            server = ApiServer.open(Settings.of(settings), indexer -> store, TestRouters.JAX_RS, timer, executor);
            port = new PeerServer(tls, ADDRESS, peerPort, new Work());
        }

        /** This master's controllers, which look or work whenever they are woken. */
        public ControllerManager controllers() {
            return new ControllerManager(
                    new InVmControlPlane(server::handle, server::leading, server::serving, executor),
                    executor,
                    InstantSource.system(),
                    ReconcileObserver.NONE,
                    new ControllerManagerConfig(Optional.empty(), Optional.empty(), Optional.empty()));
        }

        public Path folder() {
            return data.resolve(name);
        }

        /** A client of this master, with a certificate of the cluster's administrator. */
        public TestClient admin() {
            return client(new Credentials(certificate("CN=admin,O=system:masters", "ca"), null));
        }

        public TestClient client(Credentials credentials) {
            return new TestClient(server::handle, credentials);
        }

        /** Is not reached any more. */
        public void disconnect() {
            port.close();
        }

        public void close() {
            disconnect();
            delegations.close();
            server.close();
        }

        /** What the other master has done here. */
        private final class Work implements PeerService {
            @Override
            public boolean knows(String other) {
                return true;
            }

            @Override
            public ObjectNode answer(String caller, PeerRequest question) {
                return Json.object();
            }

            @Override
            public byte[] perform(X509Certificate sender, byte[] work) {
                ByteBuffer bytes = ByteBuffer.wrap(work);
                byte[] json = new byte[bytes.getInt()];
                bytes.get(json);
                JsonNode head = Json.parse(json);
                asked.add(
                        head.path("method").asString() + " " + head.path("uri").asString());
                way.run();
                return masters.delegate(name).perform(sender, work);
            }

            @Override
            public void feed(String caller, PeerRequest question, ChangeStreamOutput out) throws PeerException {
                throw new PeerException("there is none");
            }
        }
    }

    /** Master a leads, and b follows. */
    public HaApiServers() throws IOException {
        this(name -> Map.of());
    }

    /** @param settings further ones, by the master's name */
    public HaApiServers(Function<String, Map<String, String>> settings) throws IOException {
        MemoryStore first = new MemoryStore();
        masters.leader("a");
        nodes.put("a", new Node("a", first, settings.apply("a")));
        nodes.put("b", new Node("b", new MemoryStore(first), settings.apply("b")));
        nodes.values().forEach(node -> node.server.bootstrap());
    }

    public Node node(String name) {
        return nodes.get(name);
    }

    public static X509Certificate certificate(String subject, String authority) {
        return Keys.ALL.certificate(subject, authority);
    }

    /** The file with the cluster's authority. */
    public static Path authority() {
        return Keys.ALL.folder.resolve("ca.crt");
    }

    /** Of a server that the cluster's authority has vouched for. */
    public static SSLContext serverTls(String names) throws IOException, GeneralSecurityException {
        synchronized (Keys.ALL) {
            return Keys.ALL.pki.serverTls(names);
        }
    }

    public static SSLContext agentTls(String node) throws IOException, GeneralSecurityException {
        synchronized (Keys.ALL) {
            return Keys.ALL.pki.agentTls(node);
        }
    }

    /** All keys of this JVM's masters: making one takes longer than anything else here. */
    private static final class Keys {
        static final Keys ALL = new Keys();

        private final Path folder;
        private final TestPki pki;
        private final Map<String, X509Certificate> certificates = new HashMap<>();

        Keys() {
            try {
                Path made = TestDataDirectory.make();
                folder = made.resolve("pki");
                pki = new TestPki(folder, false);
                pki.mastersAuthority(folder);
                Runtime.getRuntime().addShutdownHook(new Thread(() -> TestDataDirectory.delete(made)));
            } catch (IOException | GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }

        synchronized X509Certificate certificate(String subject, String authority) {
            return certificates.computeIfAbsent(authority + " " + subject, key -> {
                try {
                    return pki.client(subject, authority);
                } catch (IOException | GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            });
        }

        synchronized X509Certificate copyTo(Path own, String master) throws IOException {
            try {
                Path mine = folder.resolve(master);
                if (!Files.exists(mine)) {
                    Files.createDirectory(mine);
                    certificates.put(master, pki.master(mine, master));
                }
                copy(folder, own);
                copy(mine, own);
                return certificates.get(master);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }

        private static void copy(Path from, Path to) throws IOException {
            try (var files = Files.list(from)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.copy(file, to.resolve(file.getFileName()));
                }
            }
        }
    }

    /** Leadership passes. */
    public void lead(String name, long epoch) {
        nodes.values().forEach(node -> node.store.lead(null));
        masters.leader(name);
        if (name != null) {
            nodes.get(name).store.lead(epoch);
        }
    }

    @Override
    public void close() {
        nodes.values().forEach(Node::close);
        timer.shutdownNow();
        executor.shutdownNow();
        TestDataDirectory.delete(data);
    }
}
