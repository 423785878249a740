package org.nakhoda.node.proxy;

import java.io.IOException;
import java.util.Map;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.NftCommand;
import org.nakhoda.node.firewall.SavedNftTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the proxy's nftables table of one IP family. Every change is one transaction: all of it takes effect at once, or nothing.
 *
 * <pre>
 *   UNSEEN ──written whole, clients stay known──> KNOWN ──changes only──> KNOWN
 *     ^                                            │  │
 *     └──────────────── doubt ─────────────────────┘  └──a failure, or a flush─> BROKEN ──made anew──> KNOWN
 * </pre>
 */
final class ProxyRulesetWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyRulesetWriter.class);
    private static final long DELETION_DELAY_NANOS = 1_000_000_000;

    private enum State {
        UNSEEN,
        KNOWN,
        BROKEN
    }

    private final Family family;
    private final ProxyRuleset ruleset;
    private final NftCommand nft;
    private State state = State.UNSEEN;
    private long written = System.nanoTime();

    ProxyRulesetWriter(Family family, NftCommand nft) {
        this.nft = nft;
        this.family = family;
        this.ruleset = new ProxyRuleset(family);
    }

    /**
     * Gives owners their new rules. After a failure they need not be given again: the next call writes all there is.
     *
     * @return whether anything had to change
     */
    boolean apply(Map<String, NftRulesOfOwner> changes) throws IOException {
        deleteEmptied();
        String script = ruleset.change(changes) + ruleset.restamp();
        if (state == State.UNSEEN) {
            script = ruleset.whole(present());
        } else if (state == State.BROKEN) {
            script = ruleset.anew();
        }
        if (script.isEmpty()) {
            return false;
        }
        State before = state;
        state = State.BROKEN;
        nft.load(script);
        state = State.KNOWN;
        written = System.nanoTime();
        if (before != State.KNOWN) {
            LOG.debug("Rewriting the whole nftables table {}", ProxyRuleset.table(family));
        }
        return true;
    }

    /** If another program has deleted, flushed or replaced the table, the next call writes everything. */
    void verify() throws IOException {
        if (state == State.KNOWN && !ruleset.stamp().isIntact(nft, ProxyRuleset.table(family))) {
            LOG.warn("Another program changed nftables table {}, restoring it", ProxyRuleset.table(family));
            state = State.BROKEN;
        }
    }

    /** Offers the table to the copy, if the kernel has accepted it. */
    void saveTo(SavedNftTable copy) {
        if (state == State.KNOWN) {
            copy.save(ruleset.stamp(), ruleset::writeTo);
        }
    }

    /** Somebody else may have changed the table: the next call writes everything. */
    void doubt() {
        if (state == State.KNOWN) {
            state = State.UNSEEN;
        }
    }

    private void deleteEmptied() {
        if (state == State.KNOWN && System.nanoTime() - written > DELETION_DELAY_NANOS) {
            String deletion = ruleset.deletion();
            try {
                if (!deletion.isEmpty()) {
                    nft.load(deletion);
                }
            } catch (IOException e) {
                LOG.debug("Failed to delete unused nftables chains: {}", e.getMessage());
                state = State.UNSEEN;
            }
        }
    }

    private ProxyRuleset.KernelState present() {
        try {
            return ProxyRuleset.KernelState.of(
                    nft.run("--terse", "list", "table", ProxyNodeConfig.keyword(family), ProxyRuleset.NAME));
        } catch (IOException e) {
            LOG.debug("Table {} does not exist in nftables yet: {}", ProxyRuleset.table(family), e.getMessage());
            return ProxyRuleset.KernelState.of("");
        }
    }

    /** Takes the tables away. A kernel that does not know IPv6 has none for it. */
    static void remove() throws IOException {
        NftCommand.HOST.load(removal(Family.IPV4));
        try {
            NftCommand.HOST.load(removal(Family.IPV6));
        } catch (IOException e) {
            LOG.debug("No IPv6 rules to remove: {}", e.getMessage());
        }
    }

    private static String removal(Family family) {
        // adding before deleting makes the deletion succeed where there is no table
        return "add table " + ProxyRuleset.table(family) + "\ndelete table " + ProxyRuleset.table(family) + "\n";
    }
}
