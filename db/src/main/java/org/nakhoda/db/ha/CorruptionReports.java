package org.nakhoda.db.ha;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.db.ha.consistency.CorruptionReportJson;
import org.nakhoda.db.membership.MasterAdministration.Happening;
import org.nakhoda.db.membership.MastersException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a leader is told about damaged databases, or finds in its own while it answers. If it is its own, whoever noticed that
 * is to lead: as a follower this one is made anew.
 */
final class CorruptionReports {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionReports.class);

    private final MasterGroup group;
    private final Executor executor;
    private final AtomicBoolean handingOver = new AtomicBoolean();

    CorruptionReports(MasterGroup group, Executor executor) {
        this.group = group;
        this.executor = executor;
    }

    /** @param about see {@link CorruptionReportJson#request} */
    void told(String caller, ObjectNode about) {
        take(caller, CorruptionReportJson.read(about));
    }

    /** The database here is broken, as was seen when the caller asked. */
    void found(String caller, String what) {
        String self = group.self().name();
        take(
                caller,
                new Happening(
                        "DatabaseDamaged",
                        "The database of the leader " + self + " is corrupt; it must transfer leadership: " + what,
                        self,
                        true));
    }

    private void take(String caller, Happening happening) {
        if (group.tenure().isEmpty()) {
            return;
        }
        group.happened(happening);
        if (!happening.warning() || !happening.member().equals(group.self().name())) {
            return;
        }
        LOG.error("{}", happening.message());
        if (handingOver.compareAndSet(false, true)) {
            executor.execute(() -> {
                try {
                    group.masters().transfer(caller);
                } catch (MastersException e) {
                    LOG.error("Failed to transfer leadership away from a corrupt database: {}", e.getMessage());
                } finally {
                    handingOver.set(false);
                }
            });
        }
    }
}
