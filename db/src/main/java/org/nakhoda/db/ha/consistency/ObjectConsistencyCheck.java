package org.nakhoda.db.ha.consistency;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.history.ObjectRangeDigest;
import org.nakhoda.db.history.ObjectRangeDigest.Bounds;
import org.nakhoda.db.history.ObjectRangeDigest.Row;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;
import org.nakhoda.db.peer.PeerRequest;

/** Compares the current objects row by row, over ranges of keys. For one thread. */
final class ObjectConsistencyCheck implements ReplicaDivergence.Round {
    private static final int RANGE = 2000;
    private static final Duration ANSWER = Duration.ofSeconds(20);

    private final RoleSwitchableStore store;
    private final PeerClient peers;

    /** The key after which the next range begins. */
    private Optional<ResourceKey> checked = Optional.empty();

    ObjectConsistencyCheck(RoleSwitchableStore store, PeerClient peers) {
        this.store = store;
        this.peers = peers;
    }

    @Override
    public Optional<ReplicaDivergence> next(Member leader) throws IOException, SQLException {
        Bounds asked = new Bounds(checked, Optional.empty(), RANGE);
        ObjectRangeDigest there = ask(leader, asked);
        List<Row> rows = there.rows();
        Optional<ResourceKey> through = rows.size() < RANGE
                ? Optional.empty()
                : Optional.of(rows.get(rows.size() - 1).key());
        // who is asked about the same keys later, or elsewhere, may have some more of them
        Bounds bounds = new Bounds(checked, through, 2 * RANGE);
        Optional<ReplicaDivergence> difference = compare(leader, there, bounds)
                .map(what -> new ReplicaDivergence(what, other -> compare(other, ask(other, bounds), bounds)));
        checked = through;
        return difference;
    }

    private ObjectRangeDigest ask(Member member, Bounds bounds) throws IOException {
        PeerRequest question = PeerRequest.of("objects");
        ObjectRangeJson.write(bounds, question.about());
        return ObjectRangeJson.read(peers.ask(member, question, ANSWER));
    }

    private Optional<String> compare(Member other, ObjectRangeDigest there, Bounds bounds)
            throws IOException, SQLException {
        ObjectRangeDigest here = store.objects(bounds, Optional.of(there.asOf()));
        ReplicaDivergence.requireComparable(here.rewrites(), there.rewrites());
        return here.differsFrom(there).map(what -> "the current objects differ from " + other.name() + "'s: " + what);
    }
}
