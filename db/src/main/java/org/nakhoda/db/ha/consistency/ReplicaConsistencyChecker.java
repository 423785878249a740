package org.nakhoda.db.ha.consistency;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.replication.LocalReplicaController;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.history.CorruptionErrorClassifier;
import org.nakhoda.db.membership.MasterAdministration.Happening;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a follower's database with the leader's, one part at a time. For one thread.
 *
 * <pre>
 *   LOOKING ── a part differs, or cannot be read, twice ──> who is wrong? ── this one ──> DISTRUSTED, to be made anew ──> LOOKING
 *      ^                                                      │
 *      └──── the leader: it is told, and hands over ──────────┤
 *      └──── nobody knows: people are told ───────────────────┘
 * </pre>
 */
public final class ReplicaConsistencyChecker {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaConsistencyChecker.class);
    private static final Duration ANSWER = Duration.ofSeconds(1);

    private final String self;
    private final LocalReplicaController keeper;
    private final PeerClient peers;
    private final Supplier<MembershipState> roster;
    private final Consumer<Happening> observer;
    private final List<ReplicaDivergence.Round> rounds;
    private boolean distrusted;

    /** @param observer told here; the leader is told besides, for only it writes events */
    public ReplicaConsistencyChecker(
            String self,
            RoleSwitchableStore store,
            LocalReplicaController keeper,
            PeerClient peers,
            Supplier<MembershipState> roster,
            Consumer<Happening> observer) {
        this.self = self;
        this.keeper = keeper;
        this.peers = peers;
        this.roster = roster;
        this.observer = observer;
        this.rounds = List.of(new HistoryConsistencyCheck(store, peers), new ObjectConsistencyCheck(store, peers));
    }

    /** The copy here is complete, and follows this leader. */
    public void look(Member leader) {
        if (distrusted) {
            distrusted = false;
            report(leader, "DatabaseMadeAnew", self, "The database of master " + self + " has been rebuilt", false);
        }
        for (ReplicaDivergence.Round round : rounds) {
            if (!distrusted) {
                look(round, leader);
            }
        }
    }

    private void look(ReplicaDivergence.Round round, Member leader) {
        try {
            Optional<ReplicaDivergence> found = next(round, leader);
            Optional<ReplicaDivergence> still =
                    found.isEmpty() ? found : ReplicaDivergence.of(found.get().part(), leader);
            if (still.isPresent()) {
                settle(still.get(), leader);
            }
        } catch (IOException | SQLException | RuntimeException e) {
            CorruptionErrorClassifier.in(e)
                    .ifPresentOrElse(
                            what -> distrust("the database is corrupt: " + what, leader),
                            () -> LOG.debug("Failed to check the database replica for consistency", e));
        }
    }

    /** What is broken is asked for again. */
    private static Optional<ReplicaDivergence> next(ReplicaDivergence.Round round, Member leader)
            throws IOException, SQLException {
        try {
            return round.next(leader);
        } catch (SQLException | RuntimeException e) {
            if (CorruptionErrorClassifier.in(e).isEmpty()) {
                throw e;
            }
            LOG.warn("Database appears to be corrupt, reading it again", e);
            return round.next(leader);
        }
    }

    private void settle(ReplicaDivergence difference, Member leader) throws SQLException {
        switch (judge(difference.part(), leader)) {
            case HERE -> distrust(difference.what(), leader);
            case LEADER -> {
                String message = "The database of the leader " + leader.name()
                        + " differs from the majority; it must transfer leadership. Found by " + self + ": "
                        + difference.what();
                LOG.error(message);
                report(leader, "DatabaseDamaged", leader.name(), message, true);
            }
            case UNKNOWN -> {
                String message = "The databases of masters " + self + " and " + leader.name()
                        + " differ, and too few other masters are reachable to decide which is correct:"
                        + " start them. Found by " + self + ": " + difference.what();
                LOG.error(message);
                report(leader, "DatabasesDiffer", self, message, true);
            }
        }
    }

    private DivergenceResolver judge(ReplicaDivergence.Part part, Member leader) throws SQLException {
        MembershipState now = roster.get();
        Set<String> holders = new TreeSet<>(now.synchronous());
        holders.addAll(Set.of(self, leader.name()));
        int agreeing = 1;
        int disagreeing = 1;
        for (String name : holders) {
            Optional<Member> other = now.member(name).filter(member -> !name.equals(self) && !member.equals(leader));
            try {
                if (other.isPresent() && part.differsFrom(other.get()).isPresent()) {
                    disagreeing++;
                } else if (other.isPresent()) {
                    agreeing++;
                }
            } catch (IOException e) {
                LOG.warn("Failed to ask {} which database is correct", name, e);
            }
        }
        return DivergenceResolver.of(holders.size(), agreeing, disagreeing);
    }

    private void distrust(String why, Member leader) {
        distrusted = true;
        keeper.distrust(why);
        String message = "The database of master " + self + " differs from the others and is being rebuilt: " + why;
        report(leader, "DatabaseDamaged", self, message, true);
    }

    private void report(Member leader, String reason, String member, String message, boolean warning) {
        Happening happening = new Happening(reason, message, member, warning);
        observer.accept(happening);
        try {
            peers.ask(leader, CorruptionReportJson.request(happening), ANSWER);
        } catch (IOException e) {
            LOG.info("Failed to notify {}: {}", leader.name(), e.getMessage());
        }
    }
}
