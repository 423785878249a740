package org.nakhoda.db;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.ha.consistency.ConsistencyChecks;
import org.nakhoda.db.identity.MasterTlsIdentity;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MastersException;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;
import org.nakhoda.db.peer.PeerRequest;
import org.nakhoda.db.postgres.DatabaseTemplate;
import org.nakhoda.db.postgres.ExternalPostgres;
import tools.jackson.databind.node.ObjectNode;

/** Masters in this process, each with its own address, folder, Raft server and PostgreSQL. Closed, they leave nothing. */
final class TestMasters implements AutoCloseable {
    private final Path base = TestServers.directory("nakhoda-masters-");
    private final TestMastersCa authority = new TestMastersCa();
    private Optional<Settings.Database> shared;
    private final Map<String, StoreGroupMembership.Place> places = new LinkedHashMap<>();
    private final Map<String, PostgresClusterStore> open = Collections.synchronizedMap(new LinkedHashMap<>());

    TestMasters() {
        this(Optional.empty());
    }

    /** @param shared the database that all of them have together; empty if each has its own */
    TestMasters(Optional<Settings.Database> shared) {
        this.shared = shared;
    }

    /** How masters that are added from now on reach the shared database. */
    void connectAs(Settings.Database database) {
        shared = Optional.of(database);
    }

    /** A master that is alone. */
    PostgresClusterStore first() {
        StoreGroupMembership.Place place = place("m1");
        if (shared.isEmpty()) {
            DatabaseTemplate.in(postgres(place));
        }
        PostgresClusterStore store = (PostgresClusterStore) shared.map(database -> ClusterStoreFactory.openExternal(
                        database, place.dataDir(), SampleObjects.INDEXER, place.options()))
                .orElseGet(() ->
                        ClusterStoreFactory.openEmbedded(place.dataDir(), SampleObjects.INDEXER, place.options()));
        store.with(new StoreGroupMembership(store, place));
        open.put("m1", store);
        return store;
    }

    /** Lets another one in, as a user does, and opens it. */
    PostgresClusterStore join(String name) throws MastersException, IOException {
        StoreGroupMembership.Place place = place(name);
        MasterAdministration.Admission admission =
                leader().masters().orElseThrow().admit(place.self());
        Path masters = Files.createDirectories(place.dataDir().resolve("masters"));
        Files.writeString(masters.resolve("group.properties"), "group=" + admission.group() + "\n");
        if (shared.isPresent()) {
            return start(name);
        }
        DatabaseTemplate.programsIn(postgres(place));
        return start(name);
    }

    private static Path postgres(StoreGroupMembership.Place place) {
        return place.dataDir().resolve("postgres");
    }

    /** Opens one that is a member already. */
    PostgresClusterStore start(String name) throws IOException {
        StoreGroupMembership.Place place = places.get(name);
        UUID group = org.nakhoda.db.ha.MasterGroupDirectory.in(place.dataDir())
                .group()
                .orElseThrow();
        PostgresClusterStore store = ClusterStoreFactory.openGrouped(place, group, SampleObjects.INDEXER);
        open.put(name, store);
        return store;
    }

    /** Several at once: none of them opens before a majority is there. */
    void start(String name, String other) throws Exception {
        CompletableFuture<Void> beside = CompletableFuture.runAsync(() -> {
            try {
                start(other);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        start(name);
        beside.get();
    }

    /** For its next start. */
    void encrypt(String name, EncryptionConfiguration configuration) {
        StoreGroupMembership.Place place = place(name);
        StoreOptions options = place.options().withEncryption(configuration);
        places.put(
                name,
                new StoreGroupMembership.Place(
                        place.dataDir(),
                        place.pki(),
                        place.self(),
                        shared.map(database -> new ExternalPostgres(database, options.socketTimeout())),
                        options));
    }

    /** Opens a connection to one master's database with the certificate of another. */
    Connection connect(String from, String to) throws Exception {
        Path pki = places.get(from).pki();
        Path key = Files.write(
                base.resolve(from + ".pk8"),
                Pem.privateKey(Files.readString(pki.resolve("master.key"))).getEncoded());
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Member member = places.get(to).self();
        return DriverManager.getConnection("jdbc:postgresql://" + member.address() + ":" + member.databasePort()
                + "/postgres?user=nakhoda&sslmode=require&sslcert=" + pki.resolve("master.crt") + "&sslkey=" + key);
    }

    void stop(String name) {
        open.remove(name).close();
    }

    PostgresClusterStore get(String name) {
        return open.get(name);
    }

    Optional<String> leading() {
        return open.entrySet().stream()
                .filter(entry -> entry.getValue().epoch().isPresent())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    PostgresClusterStore leader() {
        return leading().map(open::get).orElseThrow(() -> new AssertionError("nobody leads"));
    }

    /** Lets another one lead. What a busy machine does not bring about in time is asked for again, as by a user. */
    void handOver(String name) throws Exception {
        Eventually.holds(() -> {
            Optional<String> leading = leading();
            if (leading.isPresent() && !leading.get().equals(name)) {
                try {
                    open.get(leading.get()).masters().orElseThrow().transfer(name);
                } catch (MastersException e) {
                    // after a transfer that failed the leader begins anew, and has heard of nobody yet
                    if (e.reason() != MastersException.Reason.FAILED
                            && e.reason() != MastersException.Reason.CONFLICT
                            && e.reason() != MastersException.Reason.NOT_LEADING) {
                        throw e;
                    }
                }
            }
            return leading.equals(Optional.of(name));
        });
    }

    /** Makes the first one a group, of which the other is a member that has not come yet. */
    void admit(String name) throws MastersException {
        leader().masters().orElseThrow().admit(place(name).self());
    }

    /** What a master of this name can ask the first one, whether it is a member or not. */
    ObjectNode ask(String caller, PeerRequest question) throws IOException {
        try (PeerClient peers =
                new PeerClient(MasterTlsIdentity.context(place(caller).pki()), Duration.ofSeconds(30))) {
            return peers.ask(place("m1").self(), question, Duration.ofSeconds(30));
        }
    }

    /** See {@link ConsistencyChecks#of}. */
    List<String> compare(String follower, String leader) throws IOException, SQLException {
        try (PeerClient peers =
                new PeerClient(MasterTlsIdentity.context(place(follower).pki()), Duration.ofSeconds(30))) {
            return ConsistencyChecks.of(get(follower), peers, place(leader).self());
        }
    }

    /** Of a master that there is or is to be. */
    Path dataDir(String name) {
        return place(name).dataDir();
    }

    private StoreGroupMembership.Place place(String name) {
        return places.computeIfAbsent(name, n -> {
            String address = "127.0.0." + (10 + places.size());
            Path data = TestServers.subdirectory(base, n);
            Path pki = authority.issue(data.resolve("pki"), n, address);
            Member self = new Member(
                    n,
                    address,
                    FreePorts.on(address),
                    FreePorts.on(address),
                    FreePorts.on(address),
                    FreePorts.on(address));
            // a busy test machine is not to look like a dead master; and every test would notice what is taken for a
            // difference by mistake
            StoreOptions options = StoreOptions.defaults().withPatience(Duration.ofSeconds(10), Duration.ofSeconds(1));
            return new StoreGroupMembership.Place(
                    data,
                    pki,
                    self,
                    shared.map(database -> new ExternalPostgres(database, options.socketTimeout())),
                    options);
        });
    }

    @Override
    public void close() throws IOException {
        open.values().forEach(PostgresClusterStore::close);
        open.clear();
        TestServers.delete(base);
    }
}
