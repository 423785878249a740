package org.nakhoda.db.ha;

import java.sql.SQLException;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this master's database closed to removed masters, which would otherwise go on replicating all cluster data. */
final class ReplicationAccessControl implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationAccessControl.class);

    /** No backoff: a removed master must lose access as soon as the local database is up. */
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final String self;
    private final DatabaseReplica replica;
    private final Supplier<MembershipState> roster;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreadFactory.named("masters-access"));

    /** Used by the timer's thread only. */
    private boolean failing;

    ReplicationAccessControl(String self, DatabaseReplica replica, Supplier<MembershipState> roster) {
        this.self = self;
        this.replica = replica;
        this.roster = roster;
    }

    void start() {
        timer.scheduleWithFixedDelay(this::apply, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Applies a change of the members without waiting for the next period. */
    void changed() {
        try {
            timer.execute(this::apply);
        } catch (RejectedExecutionException e) {
            LOG.debug("Not updating the database's access rules: the master is stopping");
        }
    }

    private void apply() {
        MembershipState now = roster.get();
        if (!now.members().containsKey(self)) {
            return; // a new master does not know the members yet
        }
        SortedSet<String> accepted = new TreeSet<>(now.members().keySet());
        // commits may wait for a removed master until it has left the synchronous set
        accepted.addAll(now.synchronous());
        try {
            replica.acceptOnly(accepted);
            failing = false;
        } catch (SQLException | RuntimeException e) {
            if (!failing) {
                LOG.warn("Failed to restrict the database to the current masters, retrying: {}", e.getMessage());
            }
            failing = true;
        }
    }

    @Override
    public void close() {
        MasterGroup.end(timer);
    }
}
