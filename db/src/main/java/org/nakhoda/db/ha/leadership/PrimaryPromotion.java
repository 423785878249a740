package org.nakhoda.db.ha.leadership;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.nakhoda.db.ha.consensus.Consensus;
import org.nakhoda.db.ha.consensus.ConsensusException;
import org.nakhoda.db.ha.consensus.MembershipChange;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.ha.replication.FencedException;
import org.nakhoda.db.ha.replication.LocalReplicaController;
import org.nakhoda.db.membership.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How the Raft leader's database becomes the primary without losing a write that any primary before has acknowledged.
 *
 * <pre>
 *   leading in a term
 *        │ FENCE     a majority of the voters promises the term and detaches: no earlier primary can have a commit confirmed now
 *        v
 *     COMPARE        who of them has the later epoch, then the longer log?
 *        │ another one ── same epoch ──> CATCH UP from it ── too slow ──> HAND OVER to it
 *        │             └─ later epoch ────────────────────────────────────^
 *        v this one
 *     RECORD         the new epoch, its primary and where it forks off, in the Raft log
 *        v
 *     PROMOTE        the database, with the members who must confirm commits; the others are re-pointed meanwhile
 *        v
 *     promoted: once the lease of the leader before is over (it says so, or some time has passed) the epoch is written into the
 *               database, and the store opens
 * </pre>
 *
 * <p>Why nothing is lost: a commit was acknowledged when a majority held it; the fenced are a majority, so one of them holds
 * it; the most advanced of an epoch holds all that any other of that epoch holds. A member whose copy is not complete
 * (being made anew) does not count. Each step looks whether the term still holds, and a member obeys no earlier term than it
 * has promised, so that of two that try at once one comes to nothing.
 */
public final class PrimaryPromotion {
    private static final Logger LOG = LoggerFactory.getLogger(PrimaryPromotion.class);
    private static final Duration CATCHING_UP = Duration.ofSeconds(3);
    private static final Duration RECORDING = Duration.ofSeconds(3);

    private static final Duration POLL = Duration.ofMillis(5);

    /** What came of it. */
    public sealed interface Outcome {
        record Promoted(long epoch) implements Outcome {}

        /** Another member knows more, and is to lead. */
        record HandOver(String name) implements Outcome {}

        record Abandoned(String why) implements Outcome {}
    }

    private final Member self;
    private final Consensus consensus;
    private final DatabaseReplica replica;
    private final LocalReplicaController own;
    private final GroupPeerClient others;

    public PrimaryPromotion(
            Member self,
            Consensus consensus,
            DatabaseReplica replica,
            LocalReplicaController own,
            GroupPeerClient others) {
        this.self = self;
        this.consensus = consensus;
        this.replica = replica;
        this.own = own;
        this.others = others;
    }

    public Outcome run(long term) throws InterruptedException {
        try {
            long begin = System.nanoTime();
            CompletableFuture<Void> ended = endOfLeader(term);
            Map<String, DatabaseReplica.Position> fenced = fence(term);
            DatabaseReplica.Position here = fenced.get(self.name());
            long compared = System.nanoTime();
            String best = mostAdvanced(fenced);
            if (here == null) {
                return new Outcome.HandOver(best);
            }
            if (fenced.get(best).compareTo(here) > 0) {
                DatabaseReplica.Position there = fenced.get(best);
                if (there.epoch() > here.epoch() || !caughtUp(best, there, term)) {
                    return new Outcome.HandOver(best);
                }
                here = own.fence(term).orElseThrow(() -> new FencedException("the local replica is incomplete"));
            }
            long ready = System.nanoTime();
            Optional<MembershipState> recorded = record(term, here);
            if (recorded.isEmpty()) {
                return new Outcome.Abandoned("term " + term + " has ended");
            }
            MembershipState roster = recorded.get();
            long noted = System.nanoTime();
            others.point(term, roster);
            replica.applySynchronousSet(roster, self.name());
            own.takeWrites(term);
            long promoted = System.nanoTime();
            awaitEndOfLease(ended, begin);
            LOG.info(
                    "Promoted the database in term {} for epoch {} at {}: fence {} ms, catch up {} ms,"
                            + " record {} ms, promote {} ms, previous leader's lease {} ms",
                    term,
                    roster.epoch(),
                    here.end(),
                    (compared - begin) / 1_000_000,
                    (ready - compared) / 1_000_000,
                    (noted - ready) / 1_000_000,
                    (promoted - noted) / 1_000_000,
                    (System.nanoTime() - promoted) / 1_000_000);
            return new Outcome.Promoted(roster.epoch());
        } catch (IOException | SQLException | ConsensusException | FencedException e) {
            LOG.warn("Failed to promote the database in term {}", term, e);
            return new Outcome.Abandoned(e.getMessage());
        }
    }

    /** Completes when the leader before is known not to answer reads from its memory any more. */
    private CompletableFuture<Void> endOfLeader(long term) {
        MembershipState roster = consensus.roster();
        boolean other =
                roster.primary().filter(name -> !name.equals(self.name())).isPresent();
        if (!other) {
            return CompletableFuture.completedFuture(null);
        }
        return roster.primaryMember()
                .map(member -> others.yield(member, term))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("it is no longer a member")));
    }

    /** Of one that does not say that it has ended it is known by the time. */
    private static void awaitEndOfLease(CompletableFuture<Void> ended, long elected) throws InterruptedException {
        long over = elected + LeaderLease.OVER.toNanos();
        try {
            ended.get(Math.max(0, over - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("Previous leader did not confirm that it has stepped down", e);
            TimeUnit.NANOSECONDS.sleep(over - System.nanoTime());
        }
    }

    /** See {@link PromotionFencingStep#majority}. */
    private Map<String, DatabaseReplica.Position> fence(long term)
            throws InterruptedException, IOException, SQLException, FencedException {
        return new PromotionFencingStep(term, self.name(), consensus.voters(), consensus.roster(), others)
                .majority(own, this::holds);
    }

    private static String mostAdvanced(Map<String, DatabaseReplica.Position> fenced) {
        return fenced.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    /** Receives from a member that is detached as well, until nothing is missing. */
    private boolean caughtUp(String name, DatabaseReplica.Position there, long term)
            throws SQLException, InterruptedException, IOException, FencedException {
        Member member = consensus.roster().member(name).orElse(null);
        if (member == null) {
            return false;
        }
        LOG.info("Catching up with {}, which is at {}", name, there);
        replica.follow(member);
        long deadline = System.nanoTime() + CATCHING_UP.toNanos();
        while (replica.position().end() < there.end()) {
            require(term);
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(POLL.toMillis());
        }
        return true;
    }

    private Optional<MembershipState> record(long term, DatabaseReplica.Position here) throws ConsensusException {
        while (holds(term)) {
            MembershipState roster = consensus.roster();
            long epoch = Math.max(roster.epoch(), here.epoch()) + 1;
            Optional<MembershipState> recorded = consensus.record(
                    new MembershipChange.Began(roster.version(), epoch, self.name(), here.end()), RECORDING);
            if (recorded.isPresent()) {
                return recorded;
            }
        }
        return Optional.empty();
    }

    private void require(long term) throws FencedException {
        if (!holds(term)) {
            throw new FencedException("term " + term + " has ended");
        }
    }

    private boolean holds(long term) {
        return consensus.leadingTerm().orElse(-1) == term;
    }
}
