package org.nakhoda.db.ha.consistency;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.history.HistoryRangeHash;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;
import org.nakhoda.db.peer.PeerRequest;
import tools.jackson.databind.node.ObjectNode;

/** Compares the history by hashes over ranges of revisions. For one thread. */
final class HistoryConsistencyCheck implements ReplicaDivergence.Round {
    private static final long RANGE = 20_000;
    private static final Duration ANSWER = Duration.ofSeconds(20);

    private final RoleSwitchableStore store;
    private final PeerClient peers;

    /** The revision after which the next range begins. */
    private Revision checked = Revision.NONE;

    HistoryConsistencyCheck(RoleSwitchableStore store, PeerClient peers) {
        this.store = store;
        this.peers = peers;
    }

    @Override
    public Optional<ReplicaDivergence> next(Member leader) throws IOException, SQLException {
        Revision newest = store.feed().state().revision();
        Revision oldest = store.feed().compactedTo();
        if (!newest.isAfter(checked)) {
            checked = oldest;
        }
        Revision from = oldest.isAfter(checked) ? oldest.next() : checked.next();
        Revision to = new Revision(Math.min(newest.value(), from.value() + RANGE - 1));
        if (from.isAfter(to)) {
            return Optional.empty();
        }
        Optional<ReplicaDivergence> difference = ReplicaDivergence.of(other -> compare(other, from, to), leader);
        checked = to;
        return difference;
    }

    /** A range of which something is compacted meanwhile says nothing: one side may have compacted it before the other. */
    private Optional<String> compare(Member other, Revision from, Revision to) throws IOException, SQLException {
        ObjectNode there = peers.ask(
                other, PeerRequest.of("hash").with("from", from.value()).with("to", to.value()), ANSWER);
        HistoryRangeHash here = store.hash(from, to);
        ReplicaDivergence.requireComparable(
                here.rewrites(), there.path("rewrites").asLong(0));
        boolean same = here.events() == there.path("events").asLong()
                && here.sha256().equals(there.path("sha256").asString(""));
        boolean compacted = !from.isAfter(store.feed().compactedTo())
                || from.value() <= there.path("compactedTo").asLong(0);
        return same || compacted
                ? Optional.empty()
                : Optional.of("the history from revision " + from + " to " + to + " differs from " + other.name()
                        + "'s: " + here.events() + " events here, "
                        + there.path("events").asLong() + " there");
    }
}
