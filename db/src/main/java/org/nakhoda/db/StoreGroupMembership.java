package org.nakhoda.db;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.ha.MasterGroup;
import org.nakhoda.db.ha.MasterGroupDirectory;
import org.nakhoda.db.ha.consensus.Consensus;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.ha.replication.PostgresReplica;
import org.nakhoda.db.ha.replication.SharedExternalDatabase;
import org.nakhoda.db.identity.MasterTlsIdentity;
import org.nakhoda.db.membership.ForwardedRequestHandler;
import org.nakhoda.db.membership.ForwardingResult;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MasterAdministration.Happening;
import org.nakhoda.db.membership.MasterStatus;
import org.nakhoda.db.membership.MastersException;
import org.nakhoda.db.membership.MastersException.Reason;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.postgres.ReplicaSettings;
import org.nakhoda.db.postgres.ReplicatedPostgres;
import org.nakhoda.db.raft.ElectionWarmUp;
import org.nakhoda.db.raft.RaftTls;
import org.nakhoda.db.raft.RatisConsensus;
import org.nakhoda.db.store.DatabaseRollback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This store's master among others, or alone for as long as no other has come.
 *
 * <pre>
 *   ALONE ── the first other one is let in ──> GROUPED, for good
 * </pre>
 *
 * <p>Alone it needs no election and opens no port. When another comes, its database is started again as one that replicates,
 * which interrupts writes for a moment, as a change of leadership does.
 */
final class StoreGroupMembership implements StoreLeadershipAccess {
    private static final Logger LOG = LoggerFactory.getLogger(StoreGroupMembership.class);
    private static final Duration OPENING = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration WORD = Duration.ofSeconds(10);

    private final PostgresClusterStore store;
    private final Place place;
    private final MasterGroupDirectory files;
    private final Member self;
    private final List<Consumer<MasterAdministration.Happening>> observers = new CopyOnWriteArrayList<>();
    private final Object lock = new Object();

    @GuardedBy("lock")
    private boolean closed;

    /** Null while nobody does what other masters send here. */
    private volatile ForwardedRequestHandler delegate;

    private volatile MasterGroup group;

    /**
     * What a master is told about itself and where it is.
     *
     * @param pki with the masters' certificates
     */
    record Place(Path dataDir, Path pki, Member self, Optional<DatabaseServer> externalDatabase, StoreOptions options) {
        static Place of(Settings settings, Optional<DatabaseServer> external, StoreOptions options) {
            Member self = new Member(
                    settings.nodeName(),
                    settings.nodeAddress(),
                    settings.apiPort(),
                    settings.masterPorts().peer(),
                    settings.masterPorts().raft(),
                    settings.masterPorts().database());
            return new Place(settings.dataDir(), settings.dataDir().resolve("pki"), self, external, options);
        }

        /** The database as one of several. */
        DatabaseReplica replica() {
            if (externalDatabase.isPresent()) {
                return new SharedExternalDatabase(externalDatabase.get());
            }
            return new PostgresReplica(ReplicatedPostgres.start(
                    dataDir.resolve("postgres"),
                    dataDir.resolve("logs").resolve("postgres.log"),
                    new ReplicaSettings(self.name(), self.address(), self.databasePort(), pki),
                    options.socketTimeout()));
        }
    }

    StoreGroupMembership(PostgresClusterStore store, Place place) {
        this.store = store;
        this.place = place;
        this.files = MasterGroupDirectory.in(place.dataDir());
        this.self = place.self();
        store.rollbacks().listen(this::report);
    }

    private void report(DatabaseRollback rollback) {
        MasterAdministration.Happening happening =
                new MasterAdministration.Happening(rollback.reason(), rollback.message(), self.name(), true);
        MasterGroup grouped = group;
        if (grouped == null) {
            observers.forEach(observer -> observer.accept(happening));
        } else {
            grouped.happened(happening);
        }
    }

    /**
     * Takes part in the group that this master belongs to.
     *
     * @param replica over which the store has been made
     */
    void join(UUID id, DatabaseReplica replica) throws IOException {
        boolean founder = files.founder();
        if (files.survivor() && !replica.shared()) {
            store.leapWhenLeading(this::survived);
        }
        group = new MasterGroup(
                files, self, MasterTlsIdentity.context(place.pki()), replica, store, new MasterGroup.Opening() {
                    @Override
                    public Consensus open(Consensus.Listener listener) throws IOException {
                        return RatisConsensus.open(
                                files.raft(),
                                id,
                                self,
                                founder ? Optional.of(List.of(self)) : Optional.empty(),
                                RaftTls.in(place.pki()).withRevoked(StoreGroupMembership.this::isRevoked),
                                listener,
                                place.options().patience());
                    }

                    @Override
                    public void warmUp() throws IOException, InterruptedException {
                        ElectionWarmUp.run(files.directory().resolve("warm-up"), self, RaftTls.in(place.pki()));
                    }
                });
        observers.forEach(observer -> group.masters().observe(observer));
        group.masters().perform(delegate);
    }

    /** By serial number only: a revocation by user could cover the new certificate of a master that has joined again. */
    private boolean isRevoked(X509Certificate certificate) {
        String name = Revocation.nameOfSerial(CertificateId.serialNumber(certificate));
        return store.get(new ResourceKey(RevocationKind.RESOURCE, "", name)).isPresent();
    }

    private void survived() {
        try {
            files.survived();
        } catch (IOException e) {
            // it is done once more at the next start, which does no harm
            LOG.warn("Failed to record the quorum recovery in {}", files.directory(), e);
        }
    }

    /** Waits until readers see a whole state: as the leader, or from one. Ends as soon as a key is known to be missing. */
    void awaitOpened() throws InterruptedException {
        long said = System.nanoTime();
        while (!group.opened()) {
            store.keys().require();
            if (System.nanoTime() - said > WORD.toNanos()) {
                said = System.nanoTime();
                LOG.info("Waiting for a leader to be elected, or for its state");
            }
            Thread.sleep(POLL.toMillis());
        }
        store.keys().require();
    }

    @Override
    public MasterAdministration masters() {
        MasterGroup grouped = group;
        return grouped == null ? new Alone() : grouped.masters();
    }

    @Override
    public void awaitCurrent() {
        MasterGroup grouped = group;
        if (grouped != null) {
            grouped.awaitCurrent();
        }
    }

    @Override
    public boolean isCurrent() {
        MasterGroup grouped = group;
        return grouped == null || grouped.isCurrent();
    }

    @Override
    public void close() {
        MasterGroup grouped;
        synchronized (lock) {
            closed = true;
            grouped = group;
        }
        if (grouped != null) {
            grouped.close();
        }
    }

    /** From alone to the first of a group, which leads again at the end. */
    private void becomeFirst() throws MastersException {
        synchronized (lock) {
            if (group != null || closed) {
                return;
            }
            LOG.info("Another master is joining: converting this master to high availability");
            try {
                store.depose();
                store.settle();
                store.server().close();
                UUID id = files.found();
                DatabaseReplica replica = place.replica();
                store.server().switchTo(replica);
                join(id, replica);
                awaitLeading();
            } catch (IOException | RuntimeException e) {
                LOG.error("Failed to convert this master to high availability", e);
                throw new MastersException(
                        Reason.FAILED,
                        "failed to convert this master to high availability: " + e.getMessage() + "; restart it");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new MastersException(Reason.FAILED, "interrupted");
            }
        }
    }

    private void awaitLeading() throws MastersException, InterruptedException {
        long deadline = System.nanoTime() + OPENING.toNanos();
        while (group.role() != MasterGroup.Role.LEADING) {
            if (System.nanoTime() > deadline) {
                throw new MastersException(
                        Reason.FAILED, "this master is not the leader of its Raft group yet; try again");
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    /** As people see a master that is alone. */
    private final class Alone implements MasterAdministration {
        @Override
        public Member self() {
            return self;
        }

        @Override
        public List<MasterStatus> status() {
            return List.of(new MasterStatus(
                    self,
                    MasterStatus.Role.ALONE,
                    true,
                    true,
                    store.epoch().orElse(0L),
                    Optional.empty(),
                    Optional.empty(),
                    store.epoch().isPresent() ? Optional.empty() : Optional.of("its store does not accept writes"),
                    MasterKind.FEATURE_LEVEL));
        }

        @Override
        public Optional<Member> leader() {
            return store.epoch().map(epoch -> self);
        }

        @Override
        public Admission admit(Member member) throws MastersException {
            becomeFirst();
            return group.masters().admit(member);
        }

        @Override
        public void transfer(String name) throws MastersException {
            throw alone(name);
        }

        @Override
        public void remove(String name) throws MastersException {
            throw alone(name);
        }

        private MastersException alone(String name) {
            return name.equals(self.name())
                    ? new MastersException(Reason.CONFLICT, "master " + name + " is the only master")
                    : new MastersException(
                            Reason.NOT_FOUND, "master " + name + " not found; " + self.name() + " is the only master");
        }

        @Override
        public void perform(ForwardedRequestHandler what) {
            delegate = what;
        }

        @Override
        public ForwardingResult delegate(Member member, byte[] work, BooleanSupplier wanted) {
            return new ForwardingResult.NotTaken("there is no other master");
        }

        @Override
        public void observe(Consumer<Happening> observer) {
            observers.add(observer);
        }
    }
}
