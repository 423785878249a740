package org.nakhoda.db.ha.consistency;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;

/** A follower's looks at its database, for tests that choose the moment. */
public final class ConsistencyChecks {
    private ConsistencyChecks() {}

    /** For the history and for the current objects: "same", what differs, or why nothing can be said. */
    public static List<String> of(RoleSwitchableStore store, PeerClient peers, Member leader) throws SQLException {
        List<String> results = new ArrayList<>();
        for (ReplicaDivergence.Round round :
                List.of(new HistoryConsistencyCheck(store, peers), new ObjectConsistencyCheck(store, peers))) {
            try {
                results.add(round.next(leader).map(ReplicaDivergence::what).orElse("same"));
            } catch (IOException e) {
                results.add(e.getMessage());
            }
        }
        return results;
    }
}
