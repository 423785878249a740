package org.nakhoda.db.ha;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.db.ha.MasterGroup.Role;
import org.nakhoda.db.ha.consensus.Consensus;
import org.nakhoda.db.ha.consensus.ConsensusException;
import org.nakhoda.db.ha.consensus.MembershipChange;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.leadership.GroupPeerClient;
import org.nakhoda.db.ha.leadership.LeaderTermLoop;
import org.nakhoda.db.ha.leadership.LeadershipTransfer;
import org.nakhoda.db.ha.leadership.PrimaryPromotion;
import org.nakhoda.db.ha.leadership.TakeoverRetry;
import org.nakhoda.db.ha.replication.ChangeStreamReceiver;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.ha.replication.LocalReplicaController;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MastersException;
import org.nakhoda.db.membership.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves this master from role to role.
 *
 * <pre>
 *                  leads in Raft, and the promotion succeeds
 *   FOLLOWING ──────────────> TAKING_OVER ──────────────────> LEADING
 *     ^  ^                         │                             │
 *     │  └── another can do better, or the term is over          │ leads no more, its database died or was taken
 *     └──────────────────────────────────────────────────────────┘
 * </pre>
 *
 * <p>One thread does it, by looking what holds now, never by what it was told: so that no order of events can leave it in the wrong
 * role. What must be fast, taking the database from a leader that is none any more, happens on another.
 */
final class RoleStateMachine implements Consensus.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RoleStateMachine.class);
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration RECORDING = Duration.ofSeconds(2);

    /** Longer than the writer pauses between two attempts to reconnect. */
    private static final Duration RECONNECTING = Duration.ofSeconds(2);

    private final MasterGroup group;
    private final Member self;
    private final DatabaseReplica replica;
    private final RoleSwitchableStore store;
    private final LocalReplicaController keeper;
    private final ChangeStreamReceiver follower;
    private final Executor work;
    private final GroupPeerClient others;
    private final LeadershipTransfer transfer;
    private final TakeoverRetry retry;
    private final CurrentMasterRole current;
    private final ScheduledExecutorService roles;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private boolean looking;

    /**
     * @param current what it changes
     * @param work for what must not wait
     */
    RoleStateMachine(
            MasterGroup group,
            CurrentMasterRole current,
            DatabaseReplica replica,
            RoleSwitchableStore store,
            LocalReplicaController keeper,
            ChangeStreamReceiver follower,
            Executor work,
            ThreadFactory threads) {
        this.group = group;
        this.current = current;
        this.self = group.self();
        this.replica = replica;
        this.store = store;
        this.keeper = keeper;
        this.follower = follower;
        this.work = work;
        this.others = new GroupPeerClient(self, group.peers(), work);
        this.transfer = new LeadershipTransfer(group::consensus, replica);
        this.retry = new TakeoverRetry(self.name(), this::reachesDatabase, System::nanoTime);
        this.roles = Executors.newSingleThreadScheduledExecutor(threads);
        keeper.beforeFence(this::loseDatabase);
        replica.onDeath(this::databaseDied);
    }

    void start() {
        roles.scheduleWithFixedDelay(this::look, 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Consensus consensus() {
        return group.consensus();
    }

    // ---- reasons to look again

    @Override
    public void leading(long term) {
        LOG.info("Elected leader in term {}", term);
        lookSoon();
    }

    @Override
    public void following(Optional<String> leader) {
        Role now = current.role();
        if (now == Role.CLOSED) {
            return;
        }
        LOG.info("Following the leader {}", leader.orElse("(none yet)"));
        if (now != Role.FOLLOWING) {
            store.depose();
            long held = keeper.primaryTerm();
            work.execute(() -> takeDatabaseAway(held));
        }
        follower.leaderChanged();
        lookSoon();
    }

    @Override
    public void agreed(MembershipState roster) {
        LOG.debug("Committed the membership change {}", roster);
    }

    private void lookSoon() {
        synchronized (lock) {
            if (looking || current.is(Role.CLOSED)) {
                return;
            }
            looking = true;
        }
        roles.execute(() -> {
            synchronized (lock) {
                looking = false;
            }
            look();
        });
    }

    // ---- from role to role

    private void look() {
        try {
            if (consensus() == null || current.is(Role.CLOSED)) {
                return;
            }
            OptionalLong term = consensus().leadingTerm();
            if (term.isPresent() && !transfer.underWay()) {
                boolean leads = current.tenure()
                        .filter(tenure -> tenure.term() == term.getAsLong())
                        .isPresent();
                // whatever took the database or the writer away, and whoever did: what holds now counts
                if ((!leads || !store.leads() || !keeper.takesWrites()) && retry.due()) {
                    takeOver(term.getAsLong());
                }
            } else if (term.isEmpty() && !current.is(Role.FOLLOWING)) {
                becomeFollower();
            } else if (follower.connectedTo().isPresent()) {
                retry.reset();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            retry.failed();
            LOG.error("Failed to change this master's role, retrying", e);
        }
    }

    private void takeOver(long term) throws InterruptedException {
        long begin = System.nanoTime();
        current.endTenure();
        current.become(Role.TAKING_OVER);
        follower.stop();
        store.depose();
        current.mended();
        PrimaryPromotion.Outcome outcome = enlisted()
                ? new PrimaryPromotion(self, consensus(), replica, keeper, others).run(term)
                : new PrimaryPromotion.Outcome.Abandoned("the masters did not reach consensus in time");
        store.settle();
        if (outcome instanceof PrimaryPromotion.Outcome.Promoted promoted) {
            open(term, promoted.epoch(), begin);
        } else if (outcome instanceof PrimaryPromotion.Outcome.HandOver handOver) {
            LOG.info("Master {} has more recent data, transferring leadership to it", handOver.name());
            transfer.atOnce(handOver.name());
        } else if (outcome instanceof PrimaryPromotion.Outcome.Abandoned abandoned) {
            LOG.info("Not becoming the leader in term {}: {}", term, abandoned.why());
        }
        if (current.is(Role.TAKING_OVER) && consensus().leadingTerm().equals(OptionalLong.of(term))) {
            handOverIfDisconnected();
            retry.failed();
        }
        if (current.is(Role.TAKING_OVER) && consensus().leadingTerm().isEmpty()) {
            becomeFollower();
        }
    }

    private void handOverIfDisconnected() {
        if (replica.shared()) {
            retry.successor(consensus().voters()).ifPresent(name -> {
                LOG.warn("This master cannot write to the database, but {} can: transferring leadership", name);
                transfer.atOnce(name);
            });
        }
    }

    private boolean reachesDatabase(String name) {
        return name.equals(self.name())
                ? store.probeExternalDatabase().isEmpty()
                : group.roster().member(name).filter(others::reachesDatabase).isPresent();
    }

    /** The first of a group enters itself; a member whose addresses have changed says so. */
    private boolean enlisted() {
        try {
            if (!group.roster().member(self.name()).equals(Optional.of(self))) {
                consensus().record(new MembershipChange.Joined(group.roster().version(), self), RECORDING);
            }
            if (group.roster().synchronous().isEmpty()) {
                consensus()
                        .record(
                                new MembershipChange.Synchronous(group.roster().version(), Set.of(self.name())),
                                RECORDING);
            }
            return true;
        } catch (ConsensusException e) {
            LOG.warn("Failed to record this master's membership", e);
            return false;
        }
    }

    private void open(long term, long epoch, long begin) throws InterruptedException {
        LeaderTermLoop begun = new LeaderTermLoop(
                term,
                epoch,
                self,
                consensus(),
                replica,
                store,
                group.peers(),
                work,
                group::happened,
                this::handOverIfUnwell);
        try {
            store.lead(epoch, self.name());
        } catch (EncryptionException e) {
            LOG.error("This master cannot become the leader: {}", e.getMessage());
            current.broke();
            handToAnyOther();
            retry.failed();
            return;
        } catch (SQLException | RuntimeException e) {
            LOG.warn("Failed to start epoch {}", epoch, e);
            current.broke();
            return;
        }
        retry.reset();
        current.lead(begun);
        begun.start();
        LOG.info(
                "Became the leader in term {} and epoch {} after {} ms",
                term,
                epoch,
                (System.nanoTime() - begin) / 1_000_000);
        group.happened(new MasterAdministration.Happening(
                "LeaderElected", "Master " + self.name() + " became the leader in epoch " + epoch, self.name(), false));
    }

    /** Who has the keys is not known here. By chance, so that two who lack them do not pass it between themselves for ever. */
    private void handToAnyOther() throws InterruptedException {
        List<String> voters = new ArrayList<>(consensus().voters());
        voters.remove(self.name());
        Collections.shuffle(voters);
        Thread.sleep(TICK.toMillis());
        for (String voter : voters) {
            if (transfer.atOnce(voter)) {
                return;
            }
        }
    }

    private void becomeFollower() throws InterruptedException {
        current.endTenure();
        store.depose();
        takeDatabaseAway(keeper.primaryTerm());
        store.settle();
        current.become(Role.FOLLOWING);
        follower.start();
    }

    /** Whatever the database does for this process as its leader ends now: a later leader has the promise. */
    private void loseDatabase() {
        if (current.is(Role.LEADING)) {
            current.broke();
            store.depose();
        }
    }

    /** @param held the term in which it was this member's to write; one of a later term is left alone */
    private void takeDatabaseAway(long held) {
        try {
            keeper.stepDown(held);
        } catch (IOException | SQLException e) {
            LOG.warn("Failed to demote the database to a standby, retrying before it follows a primary", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void databaseDied() {
        if (!current.is(Role.LEADING)) {
            return;
        }
        LOG.warn("Leader's database crashed");
        Optional<LeaderTermLoop> ended = current.latest();
        loseDatabase();
        ended.flatMap(LeaderTermLoop::successor).ifPresent(transfer::atOnce);
        lookSoon();
    }

    private void handOverIfUnwell() {
        Optional<LeaderTermLoop> tenure = current.latest();
        Optional<String> successor = tenure.flatMap(LeaderTermLoop::successor).filter(this::wouldDoBetter);
        if (successor.isPresent() && current.latest().equals(tenure)) {
            loseDatabase();
            transfer.atOnce(successor.get());
            lookSoon();
        }
    }

    /**
     * While a shared database fails for all masters the leader stays: it goes on serving reads, and has in memory whatever a failover
     * of the database may lose. If the database has just come back, its writer needs a moment to notice.
     */
    private boolean wouldDoBetter(String name) {
        if (!replica.shared()) {
            return true;
        }
        if (!reachesDatabase(name)) {
            return false;
        }
        try {
            Thread.sleep(RECONNECTING.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        return store.probe().isPresent();
    }

    /** See {@link LeadershipTransfer#planned}. */
    void handOver(String name) throws MastersException, InterruptedException {
        if (current.tenure().isEmpty()) {
            throw new MastersException(MastersException.Reason.NOT_LEADING, "this master is not the leader");
        }
        try {
            transfer.planned(name, this::loseDatabase);
        } finally {
            lookSoon();
        }
    }

    /** Leadership is handed on before, if it can be. Idempotent. */
    @Override
    public void close() {
        synchronized (lock) {
            if (current.is(Role.CLOSED)) {
                return;
            }
        }
        Optional<String> successor = current.tenure().flatMap(LeaderTermLoop::successor);
        try {
            if (successor.isPresent()) {
                handOver(successor.get());
            }
        } catch (MastersException e) {
            LOG.warn("Failed to transfer leadership: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (lock) {
            current.become(Role.CLOSED);
        }
        current.endTenure();
        store.depose();
        MasterGroup.end(roles);
    }
}
