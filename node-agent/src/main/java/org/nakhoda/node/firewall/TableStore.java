package org.nakhoda.node.firewall;

import java.io.IOException;
import org.nakhoda.client.host.Command;

/** One table of the kernel's. Every change is one transaction: all of it takes effect at once, or nothing. */
public final class TableStore {
    private Table applied;

    /**
     * What an earlier process left is replaced by the first call.
     *
     * @return whether anything had to change
     */
    public boolean apply(Table wanted) throws IOException {
        String script = applied == null ? wanted.replacement() : wanted.changesFrom(applied);
        if (script.isEmpty()) {
            return false;
        }
        applied = null; // until it is known that all of it is there
        load(script);
        applied = wanted;
        return true;
    }

    /** Takes a table away. */
    public static void remove(String table) throws IOException {
        load(Table.removal(table));
    }

    private static void load(String script) throws IOException {
        Command.runWithInput(script, "nft", "-f", "-");
    }
}
