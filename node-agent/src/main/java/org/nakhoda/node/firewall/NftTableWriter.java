package org.nakhoda.node.firewall;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one nftables table of the kernel at its desired content. Every change is one transaction: all of it takes effect at once, or
 * nothing. Thread-safe.
 */
public final class NftTableWriter {
    private static final Logger LOG = LoggerFactory.getLogger(NftTableWriter.class);

    private final NftCommand nft;
    private final Object tableLock = new Object();

    /** The last table that the kernel accepted; null before the first. */
    @GuardedBy("tableLock")
    private Stamped applied;

    @GuardedBy("tableLock")
    private long replacedAt;

    private record Stamped(NftTable table, NftTableFingerprint stamp) {
        /** An empty table protects nothing, so it needs no stamp. */
        static Stamped of(NftTable plain) {
            NftTableFingerprint stamp = new NftTableFingerprint(plain.hashCode());
            if (plain.chains().isEmpty()) {
                return new Stamped(plain, stamp);
            }
            NftTable table = new NftTable(plain.name(), new TreeMap<>(plain.chains()), new TreeMap<>(plain.sets()));
            table.chains().put(NftTableFingerprint.ANCHOR, NftTable.Chain.of(List.of(NftTableFingerprint.ANCHOR_RULE)));
            table.sets()
                    .put(
                            NftTableFingerprint.ANCHOR,
                            NftTable.Elements.set(NftTableFingerprint.SET_TYPE, List.<String>of()));
            table.sets().put(stamp.setName(), NftTable.Elements.set(NftTableFingerprint.SET_TYPE, List.<String>of()));
            return new Stamped(table, stamp);
        }
    }

    public NftTableWriter(NftCommand nft) {
        this.nft = nft;
    }

    /**
     * What an earlier process left is replaced by the first call.
     *
     * @return whether anything had to change
     */
    public boolean apply(NftTable wanted) throws IOException {
        Stamped next = Stamped.of(wanted);
        synchronized (tableLock) {
            if (applied != null) {
                String script = next.table.changesFrom(applied.table);
                if (script.isEmpty()) {
                    return false;
                }
                try {
                    nft.load(script);
                    applied = next;
                    return true;
                } catch (IOException e) {
                    LOG.warn("Failed to update nftables table {}, replacing it: {}", wanted.name(), e.getMessage());
                }
            }
            replace(next);
            return true;
        }
    }

    /**
     * Writes the last applied table again if another program has deleted, flushed or replaced it.
     *
     * @return whether it had to
     */
    public boolean restore() throws IOException {
        synchronized (tableLock) {
            if (applied == null) {
                return false;
            }
            if (!applied.table.chains().isEmpty() && !applied.stamp.isIntact(nft, applied.table.name())) {
                LOG.warn("Another program changed nftables table {}, restoring it", applied.table.name());
                replace(applied);
                return true;
            }
            if (System.nanoTime() - replacedAt > NftTableFingerprint.REWRITE_INTERVAL.toNanos()) {
                replace(applied);
            }
            return false;
        }
    }

    /** Offers the last applied table to the copy. */
    public void saveTo(SavedNftTable copy) throws IOException {
        Stamped last;
        synchronized (tableLock) {
            last = applied;
        }
        if (last != null && last.table.chains().isEmpty()) {
            copy.delete();
        } else if (last != null) {
            copy.save(last.stamp, script -> script.write(last.table.replacement()));
        }
    }

    @GuardedBy("tableLock")
    private void replace(Stamped next) throws IOException {
        nft.load(next.table.replacement());
        applied = next;
        replacedAt = System.nanoTime();
    }

    /** Takes a table away. */
    public static void remove(String table) throws IOException {
        NftCommand.HOST.load(NftTable.removal(table));
    }
}
