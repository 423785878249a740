package org.nakhoda.db.masters;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.db.peer.Peers;

/** A follower's looks at its database, for tests that choose the moment. */
public final class Comparisons {
    private Comparisons() {}

    /** For the history and for the current objects: "same", what differs, or why nothing can be said. */
    public static List<String> of(SwitchedStore store, Peers peers, Member leader) throws SQLException {
        List<String> results = new ArrayList<>();
        for (Difference.Round round : List.of(new HistoryCheck(store, peers), new ObjectCheck(store, peers))) {
            try {
                results.add(round.next(leader).map(Difference::what).orElse("same"));
            } catch (IOException e) {
                results.add(e.getMessage());
            }
        }
        return results;
    }
}
