package org.nakhoda.db.ha.leadership;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.ha.replication.FencedException;
import org.nakhoda.db.ha.replication.LocalReplicaController;
import org.nakhoda.db.membership.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first step of a {@link PrimaryPromotion}: a majority of the voters promises a term and detaches. The primary before is asked only
 * if there are too few without it: to end as one and start again is much work, and it is told to follow soon anyway. Used once.
 *
 * <p>What was acknowledged is in one at least of a majority of complete copies. The primary before had all of it: where its copy is
 * among those that are fenced, the others need to promise only. So it goes on when all others are still being copied from it.
 * Who that was the roster has to know for certain: a leader is told that it leads only when it has applied all that was agreed before.
 */
final class PromotionFencingStep {
    private static final Logger LOG = LoggerFactory.getLogger(PromotionFencingStep.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** How long the others may take before the primary before is asked, too. */
    private static final Duration SPARING = Duration.ofMillis(150);

    private final long term;
    private final String self;
    private final Set<String> voters;
    private final int majority;
    private final Optional<String> primary;
    private final GroupPeerClient others;

    /** Who has not been asked yet; the primary before comes last. */
    private final Deque<Member> toAsk = new ArrayDeque<>();

    private final LinkedBlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
    private final Map<String, DatabaseReplica.Position> fenced = new HashMap<>();

    /** Also those whose copies are not complete. */
    private final Set<String> promised = new TreeSet<>();

    private int awaited;

    /** @param position null if there is no answer because of the failure */
    private record Answer(String name, Optional<DatabaseReplica.Position> position, Throwable failure) {}

    PromotionFencingStep(long term, String self, Set<String> voters, MembershipState roster, GroupPeerClient others) {
        this.term = term;
        this.self = self;
        this.voters = new TreeSet<>(voters);
        this.majority = voters.size() / 2 + 1;
        this.primary = roster.primary();
        this.others = others;
        for (String name : voters) {
            Optional<Member> member = roster.member(name).filter(other -> !name.equals(self));
            if (primary.equals(Optional.of(name))) {
                member.ifPresent(toAsk::addLast);
            } else {
                member.ifPresent(toAsk::addFirst);
            }
        }
    }

    /**
     * @param own the database here, which is fenced while the others are asked
     * @param holds whether a term still holds
     * @return where each complete copy is that is fenced, one of which has all that was acknowledged; this master's is among them
     *     if it is complete
     * @throws FencedException if the term is over, or there are too few
     */
    Map<String, DatabaseReplica.Position> majority(LocalReplicaController own, LongPredicate holds)
            throws InterruptedException, IOException, SQLException, FencedException {
        while (!toAsk.isEmpty() && (awaited + 1 < majority || !wasPrimary(toAsk.peek()))) {
            askNext();
        }
        promise(self, own.fence(term));
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!enough()) {
            if (!holds.test(term)) {
                throw new FencedException("term " + term + " has ended");
            }
            Answer answer = nextAnswer(deadline - System.nanoTime());
            if (answer != null) {
                take(answer);
            } else if (!toAsk.isEmpty()) {
                askNext();
            } else {
                throw new FencedException("only " + fenced.keySet() + " of " + voters
                        + " could be fenced with a complete replica; " + promised + " acknowledged the term");
            }
        }
        return fenced;
    }

    private boolean enough() {
        return fenced.size() >= majority
                || promised.size() >= majority
                        && primary.filter(fenced::containsKey).isPresent();
    }

    private void promise(String name, Optional<DatabaseReplica.Position> position) {
        promised.add(name);
        position.ifPresent(here -> fenced.put(name, here));
    }

    private boolean wasPrimary(Member member) {
        return primary.equals(Optional.of(member.name()));
    }

    private void askNext() {
        Member member = toAsk.poll();
        awaited++;
        others.fence(member, term)
                .whenComplete((position, failure) -> answers.add(new Answer(member.name(), position, failure)));
    }

    /** Null if none comes, or none in time while there is somebody else to ask. */
    private Answer nextAnswer(long leftNanos) throws InterruptedException {
        if (awaited == 0 || leftNanos <= 0) {
            return null;
        }
        return answers.poll(toAsk.isEmpty() ? leftNanos : SPARING.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void take(Answer answer) {
        awaited--;
        if (answer.position() != null) {
            promise(answer.name(), answer.position());
        } else {
            LOG.info("Failed to fence {}: {}", answer.name(), String.valueOf(answer.failure()));
        }
    }
}
