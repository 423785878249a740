package org.nakhoda.db.ha;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetrySchedule;
import org.nakhoda.db.ha.consensus.Consensus;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.consistency.ReplicaConsistencyChecker;
import org.nakhoda.db.ha.leadership.LeaderTermLoop;
import org.nakhoda.db.ha.leadership.LinearizableReads;
import org.nakhoda.db.ha.replication.ChangeStreamReceiver;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.ha.replication.LocalReplicaController;
import org.nakhoda.db.ha.replication.PromisedTerm;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.membership.ForwardedRequestHandler;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MastersException;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;
import org.nakhoda.db.peer.PeerServer;
import org.nakhoda.db.peer.RequestForwarder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process as one of several masters. {@link RoleStateMachine} says how it comes to lead and to follow; this holds the parts, and
 * knows the order in which they begin and end.
 */
public final class MasterGroup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MasterGroup.class);
    private static final Duration ENDING = Duration.ofSeconds(10);

    /** Used by the thread of {@link FollowerTasks} only. */
    private final RetrySchedule reopenings =
            new RetrySchedule(new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(10)));

    /** What this process is among the masters. */
    public enum Role {
        FOLLOWING,
        TAKING_OVER,
        LEADING,
        CLOSED
    }

    /** How there comes to be a consensus. */
    public interface Opening {
        /** It begins to call the listener at once. */
        Consensus open(Consensus.Listener listener) throws IOException;

        /** Does in a group of its own what an elected member does, so that it is quick when it counts. */
        void warmUp() throws IOException, InterruptedException;
    }

    private final UUID id;
    private final Member self;
    private final PeerClient peers;
    private final RequestForwarder delegations;
    private final PeerServer server;
    private final ChangeStreamReceiver follower;
    private final CurrentMasterRole current = new CurrentMasterRole();
    private final RoleStateMachine changes;
    private final LinearizableReads reads;
    private final FollowerTasks chores;
    private final ReplicationAccessControl access;
    private final Opening opening;

    /** What comes after the end is left undone. */
    private final ExecutorService work = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            60,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreadFactory.named("masters"),
            new ThreadPoolExecutor.DiscardPolicy());

    private final List<Consumer<MasterAdministration.Happening>> observers = new CopyOnWriteArrayList<>();

    /** Null while it is being opened. */
    private volatile Consensus consensus;

    /** Null while nobody does what others send here. */
    private volatile ForwardedRequestHandler delegate;

    public MasterGroup(
            MasterGroupDirectory files,
            Member self,
            SSLContext tls,
            DatabaseReplica replica,
            RoleSwitchableStore store,
            Opening opening)
            throws IOException {
        this.id = files.group().orElseThrow(() -> new IOException(files.directory() + " contains no Raft group ID"));
        this.self = self;
        LocalReplicaController keeper =
                new LocalReplicaController(replica, PromisedTerm.in(files.directory()), files.directory(), self.name());
        this.peers = new PeerClient(tls);
        this.delegations = new RequestForwarder(tls);
        this.follower = new ChangeStreamReceiver(store, peers, this::otherLeader);
        this.reads = new LinearizableReads(store, peers, this::tenure, this::followedLeader, work);
        this.changes = new RoleStateMachine(
                this, current, replica, store, keeper, follower, work, DaemonThreadFactory.named("masters-role"));
        ReplicaConsistencyChecker check =
                new ReplicaConsistencyChecker(self.name(), store, keeper, peers, this::roster, this::happened);
        this.chores =
                new FollowerTasks(store, replica, keeper, () -> current.is(Role.FOLLOWING), follower, check, () -> {
                    opening.warmUp();
                    ForwardedRequestHandler present = delegate;
                    if (present != null) {
                        present.warmUp();
                    }
                });
        this.access = new ReplicationAccessControl(self.name(), replica, this::roster);
        this.opening = opening;
        this.server =
                new PeerServer(tls, self.address(), self.peerPort(), new GroupPeerService(this, store, keeper, work));
        try {
            this.consensus = opening.open(changes);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
        follower.start();
        changes.start();
        access.start();
        chores.start(DaemonThreadFactory.named("masters-tasks"), this::reopenConsensus);
    }

    /** A disk that was full, or failed for a moment, does not keep a member away for good. */
    private void reopenConsensus() {
        if (!consensus.failed() || !reopenings.due()) {
            return;
        }
        // before each attempt: it may have something to write down that the next one needs
        consensus.close();
        try {
            consensus = opening.open(changes);
            reopenings.reset();
            LOG.info("Master {} rejoined the Raft group", self.name());
        } catch (IOException | RuntimeException e) {
            reopenings.failed();
            LOG.warn("Master {} failed to rejoin the Raft group, retrying", self.name(), e);
        }
    }

    /** Of the consensus, in words; its database's is known elsewhere. */
    Optional<String> trouble() {
        Consensus opened = consensus;
        return opened != null && opened.failed()
                ? Optional.of("its Raft log cannot be written: check whether its disk is full")
                : Optional.empty();
    }

    MembershipState roster() {
        Consensus opened = consensus;
        return opened == null ? MembershipState.EMPTY : opened.roster();
    }

    private Optional<Member> otherLeader() {
        Consensus opened = consensus;
        return opened == null
                ? Optional.empty()
                : opened.leader().filter(name -> !name.equals(self.name())).flatMap(roster()::member);
    }

    /** Whom to ask, as a follower. */
    private Optional<Member> followedLeader() {
        return current.is(Role.FOLLOWING) ? otherLeader() : Optional.empty();
    }

    public Role role() {
        return current.role();
    }

    /** Whether readers here have ever seen a whole state. */
    public boolean opened() {
        return current.is(Role.LEADING) || follower.everCurrent();
    }

    Member self() {
        return self;
    }

    UUID id() {
        return id;
    }

    Consensus consensus() {
        return consensus;
    }

    ReplicationAccessControl access() {
        return access;
    }

    PeerClient peers() {
        return peers;
    }

    RequestForwarder delegations() {
        return delegations;
    }

    Optional<ForwardedRequestHandler> delegate() {
        return Optional.ofNullable(delegate);
    }

    void perform(ForwardedRequestHandler what) {
        delegate = what;
    }

    Optional<LeaderTermLoop> tenure() {
        return current.tenure();
    }

    /** {@link #tenure()}, which is waited for if this master has been elected and is about to begin. */
    Optional<LeaderTermLoop> tenureWithin(Duration patience) throws InterruptedException {
        return current.tenureWithin(patience, this::beginning);
    }

    private boolean beginning() {
        Consensus opened = consensus;
        return opened != null && opened.leader().equals(Optional.of(self.name()));
    }

    /** The leader whose store is open. */
    public Optional<Member> openLeader() {
        return tenure().isPresent() ? Optional.of(self) : follower.connectedTo();
    }

    public MasterAdministration masters() {
        return new GroupAdministration(this);
    }

    /** See {@link RoleStateMachine#handOver}. */
    void handOver(String name) throws MastersException, InterruptedException {
        changes.handOver(name);
    }

    void observe(Consumer<MasterAdministration.Happening> observer) {
        observers.add(observer);
    }

    /** Tells the observers, on another thread. */
    public void happened(MasterAdministration.Happening happening) {
        LOG.info("{}", happening.message());
        work.execute(() -> observers.forEach(observer -> observer.accept(happening)));
    }

    /** See {@link org.nakhoda.db.store.ClusterStore#awaitCurrent}. */
    public void awaitCurrent() {
        reads.awaitCurrent();
    }

    public boolean isCurrent() {
        return reads.isCurrent();
    }

    /** Leaves Raft last, so that others see at once that this one is gone. Leadership is handed on before, if it can be. */
    @Override
    public void close() {
        if (current.is(Role.CLOSED)) {
            return;
        }
        changes.close();
        chores.close();
        access.close();
        List<AutoCloseable> parts = new ArrayList<>(List.of(follower::stop, server, consensus, peers, delegations));
        for (AutoCloseable part : parts) {
            try {
                part.close();
            } catch (Exception e) {
                LOG.warn("Failed to close a component of the master group", e);
            }
        }
        end(work);
    }

    /** Returns when nothing is under way any more, such as a start of the database that is to be stopped next. */
    static void end(ExecutorService executor) {
        executor.shutdownNow();
        try {
            if (!executor.awaitTermination(ENDING.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("A thread of the master group did not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
