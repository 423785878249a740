package org.nakhoda.db.ha.consistency;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.nakhoda.db.membership.Member;

/**
 * A difference between this member's database and another's.
 *
 * @param what in words
 * @param part where
 */
record ReplicaDivergence(String what, Part part) {
    /** A part of the database, which can be compared with any member's, and again. */
    interface Part {
        /**
         * @return what differs, in words
         * @throws IOException if the other one does not answer, or does not know the question
         * @throws SQLException of the database here
         */
        Optional<String> differsFrom(Member other) throws IOException, SQLException;
    }

    /** Goes through one table, from its beginning to its end and over again. */
    interface Round {
        /** The next part, compared with the leader's; the same once more after a failure. */
        Optional<ReplicaDivergence> next(Member leader) throws IOException, SQLException;
    }

    /**
     * Rewriting with another key changes documents and gives no revision, so that a database which is only behind would seem to differ.
     *
     * @throws IOException unless both have been rewritten equally often: the other one neither agrees nor disagrees then
     */
    static void requireComparable(long rewritesHere, long rewritesThere) throws IOException {
        if (rewritesHere != rewritesThere) {
            throw new IOException("the documents are being re-encrypted");
        }
    }

    static Optional<ReplicaDivergence> of(Part part, Member other) throws IOException, SQLException {
        return part.differsFrom(other).map(what -> new ReplicaDivergence(what, part));
    }
}
