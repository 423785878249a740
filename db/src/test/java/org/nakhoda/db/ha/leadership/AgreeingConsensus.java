package org.nakhoda.db.ha.leadership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.nakhoda.db.ha.consensus.Consensus;
import org.nakhoda.db.ha.consensus.MembershipChange;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.membership.Member;

/** Agrees to everything, while the term holds. */
public final class AgreeingConsensus implements Consensus {
    public final List<MembershipChange> recorded = new ArrayList<>();
    public volatile MembershipState roster = MembershipState.EMPTY;
    volatile OptionalLong term;

    public AgreeingConsensus(long term) {
        this.term = OptionalLong.of(term);
    }

    @Override
    public MembershipState roster() {
        return roster;
    }

    @Override
    public Set<String> voters() {
        return roster.members().keySet();
    }

    @Override
    public Set<String> learners() {
        return Set.of();
    }

    @Override
    public Optional<String> leader() {
        return Optional.of("b");
    }

    @Override
    public OptionalLong leadingTerm() {
        return term;
    }

    @Override
    public CompletableFuture<Void> confirmLeading() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Optional<MembershipState> record(MembershipChange change, Duration limit) {
        recorded.add(change);
        Optional<MembershipState> changed = roster.with(change);
        changed.ifPresent(to -> roster = to);
        return changed;
    }

    @Override
    public void addLearner(Member member, Duration limit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean votes(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean caughtUp(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void promote(Member member, Duration limit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void remove(String name, Duration limit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void transferTo(String name, Duration limit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean failed() {
        return false;
    }

    @Override
    public void close() {}
}
