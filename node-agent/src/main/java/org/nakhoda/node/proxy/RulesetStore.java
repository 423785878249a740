package org.nakhoda.node.proxy;

import java.io.IOException;
import java.util.Map;
import org.nakhoda.api.settings.IpRange.Family;
import org.nakhoda.client.host.Command;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel's table of one family. Every change is one transaction: all of it takes effect at once, or nothing.
 *
 * <pre>
 *   UNSEEN ──written whole, clients stay known──> KNOWN ──changes only──> KNOWN
 *     ^                                            │  │
 *     └──────────────── doubt ─────────────────────┘  └──a transaction fails──> BROKEN ──made anew──> KNOWN
 * </pre>
 */
final class RulesetStore {
    private static final Logger LOG = LoggerFactory.getLogger(RulesetStore.class);
    private static final long DELETION_DELAY_NANOS = 1_000_000_000;

    private enum State {
        UNSEEN,
        KNOWN,
        BROKEN
    }

    private final Family family;
    private final Ruleset ruleset;
    private State state = State.UNSEEN;
    private long written = System.nanoTime();

    RulesetStore(Family family) {
        this.family = family;
        this.ruleset = new Ruleset(family);
    }

    /**
     * Gives owners their new rules. After a failure they need not be given again: the next call writes all there is.
     *
     * @return whether anything had to change
     */
    boolean apply(Map<String, Rules> changes) throws IOException {
        deleteEmptied();
        String script = ruleset.change(changes);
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
        load(script);
        state = State.KNOWN;
        written = System.nanoTime();
        if (before != State.KNOWN) {
            LOG.debug("the table {} is written whole", Ruleset.table(family));
        }
        return true;
    }

    /** Whether the next call writes everything, because the last one failed. */
    boolean broken() {
        return state == State.BROKEN;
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
                    load(deletion);
                }
            } catch (IOException e) {
                LOG.debug("chains that nobody needs are still there: {}", e.getMessage());
                state = State.UNSEEN;
            }
        }
    }

    private Ruleset.Present present() {
        try {
            return Ruleset.Present.of(
                    Command.run("nft", "--terse", "list", "table", Site.keyword(family), Ruleset.NAME));
        } catch (IOException e) {
            LOG.debug("there is no table {} yet: {}", Ruleset.table(family), e.getMessage());
            return Ruleset.Present.of("");
        }
    }

    private static void load(String script) throws IOException {
        Command.runWithInput(script, "nft", "-f", "-");
    }

    /** Takes the tables away. A kernel that does not know IPv6 has none for it. */
    static void remove() throws IOException {
        load(removal(Family.IPV4));
        try {
            load(removal(Family.IPV6));
        } catch (IOException e) {
            LOG.debug("there are no IPv6 rules to remove: {}", e.getMessage());
        }
    }

    private static String removal(Family family) {
        // adding before deleting makes the deletion succeed where there is no table
        return "add table " + Ruleset.table(family) + "\ndelete table " + Ruleset.table(family) + "\n";
    }
}
