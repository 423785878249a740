package org.nakhoda.node.firewall;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Shows whether a table is still the one that the agent wrote, without listing it: with thousands of Services, listing even one chain
 * takes seconds.
 *
 * <p>A stamped table has two empty sets. One is named after a hash of the table's content, so it is missing when the table was deleted or
 * replaced by a saved copy. The other, the anchor, is used by a rule that no packet reaches, so it can be deleted only when the table was
 * flushed. A dry run that deletes both tests both. Changes to single rules or elements are not detected.
 *
 * @param content a hash of what the table holds
 */
public record NftTableFingerprint(long content) {
    /** How often the node's rules, routes and kernel settings are verified. */
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** How often a table is rewritten even though its stamp is intact. */
    public static final Duration REWRITE_INTERVAL = Duration.ofHours(1);

    /** The name of the anchor set and of the chain that uses it. */
    public static final String ANCHOR = "anchor";

    public static final String ANCHOR_RULE = "meta mark @" + ANCHOR;
    public static final String SET_TYPE = "mark";

    public String setName() {
        return "stamp-" + Long.toHexString(content);
    }

    /** @param table with its family, such as {@code inet filter} */
    public boolean isIntact(NftCommand nft, String table) throws IOException {
        return onlyAnchorIsBusy(nft.dryRun(deletion(table, setName()) + deletion(table, ANCHOR)));
    }

    /** Whether a stamped table exists and was not flushed, whatever its content. */
    static boolean isPresent(NftCommand nft, String table) throws IOException {
        return onlyAnchorIsBusy(nft.dryRun(deletion(table, ANCHOR)));
    }

    private static String deletion(String table, String set) {
        return "delete set " + table + " " + set + "\n";
    }

    private static boolean onlyAnchorIsBusy(List<String> errors) {
        // nft reports EBUSY only as text
        return errors.size() == 1 && errors.get(0).endsWith("busy");
    }
}
