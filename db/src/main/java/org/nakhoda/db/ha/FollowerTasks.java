package org.nakhoda.db.ha;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetrySchedule;
import org.nakhoda.db.ha.consistency.ReplicaConsistencyChecker;
import org.nakhoda.db.ha.replication.ChangeStreamReceiver;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.ha.replication.LocalReplicaController;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.membership.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's background tasks: it prepares for leading, checks its database against the leader's, and rejoins the others. That the
 * database shows a certificate which is valid is looked after here as well, also where this master leads.
 */
final class FollowerTasks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerTasks.class);
    private static final Duration WARMING_UP = Duration.ofSeconds(1);
    private static final Duration REOPENING = Duration.ofSeconds(2);

    private static final Duration RENEWING = Duration.ofMinutes(1);

    private final RoleSwitchableStore store;
    private final DatabaseReplica replica;
    private final LocalReplicaController keeper;
    private final BooleanSupplier follows;
    private final ChangeStreamReceiver feed;
    private final ReplicaConsistencyChecker check;
    private final WarmUp once;
    private ScheduledExecutorService timer;

    /** Only the timer's thread uses these. */
    private boolean warmedUp;

    private boolean doneOnce;

    private final RetrySchedule warmUps = new RetrySchedule(new Backoff(WARMING_UP, Duration.ofSeconds(30)));

    /** Of what is slow for the first time in a process's life. */
    interface WarmUp {
        void run() throws IOException, InterruptedException;
    }

    FollowerTasks(
            RoleSwitchableStore store,
            DatabaseReplica replica,
            LocalReplicaController keeper,
            BooleanSupplier follows,
            ChangeStreamReceiver feed,
            ReplicaConsistencyChecker check,
            WarmUp once) {
        this.store = store;
        this.replica = replica;
        this.keeper = keeper;
        this.follows = follows;
        this.feed = feed;
        this.check = check;
        this.once = once;
    }

    /** @param reopening does something only if the masters' consensus has failed */
    void start(ThreadFactory threads, Runnable reopening) {
        timer = Executors.newSingleThreadScheduledExecutor(threads);
        timer.scheduleWithFixedDelay(reopening, REOPENING.toMillis(), REOPENING.toMillis(), TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(
                this::renewCertificate, RENEWING.toMillis(), RENEWING.toMillis(), TimeUnit.MILLISECONDS);
        long comparing = store.comparing().toMillis();
        timer.scheduleWithFixedDelay(this::checkDatabase, comparing, comparing, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(this::warmUp, WARMING_UP.toMillis(), WARMING_UP.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void renewCertificate() {
        try {
            replica.renewCertificate();
        } catch (SQLException | RuntimeException e) {
            LOG.warn("Failed to load the master's new certificate into the database, retrying", e);
        }
    }

    private void checkDatabase() {
        Optional<Member> leader = feed.connectedTo();
        boolean comparable = !replica.shared() && follows.getAsBoolean() && keeper.trusted() && keeper.streaming();
        if (leader.isEmpty() || !comparable) {
            return;
        }
        try {
            check.look(leader.get());
        } catch (RuntimeException e) {
            LOG.warn("Failed to check the database replica for consistency, retrying", e);
        }
    }

    /** As soon as there is a database, and a state in memory, to do it over. */
    private void warmUp() {
        if (!follows.getAsBoolean()) {
            // who leads has used up what was made ready
            warmedUp = false;
        }
        if (warmedUp || !warmUps.due() || !follows.getAsBoolean() || !feed.everCurrent() || !keeper.streaming()) {
            return;
        }
        try {
            store.warmUp();
            warmedUp = true;
            warmUps.reset();
            if (!doneOnce) {
                doneOnce = true;
                once.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.info("Leader warm-up failed", e);
        } catch (SQLException | RuntimeException e) {
            warmUps.failed();
            LOG.debug("Leader warm-up is not possible yet", e);
        }
    }

    @Override
    public void close() {
        if (timer != null) {
            MasterGroup.end(timer);
        }
    }
}
