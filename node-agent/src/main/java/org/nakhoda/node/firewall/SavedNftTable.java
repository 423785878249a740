package org.nakhoda.node.firewall;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of an nftables table in a file. An agent that has just started cannot compute its rules until a master responds, and until then it
 * restores this copy if the table is deleted or flushed. A table that is still there is left alone, because it may be newer. Thread-safe.
 */
public final class SavedNftTable {
    private static final Logger LOG = LoggerFactory.getLogger(SavedNftTable.class);

    /** Limits the cost in a cluster whose endpoints change all the time. */
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(10);

    private final NftCommand nft;
    private final String table;
    private final Path file;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private boolean restoring = true;

    @GuardedBy("lock")
    private Optional<NftTableFingerprint> saved = Optional.empty();

    @GuardedBy("lock")
    private long nextSave = System.nanoTime();

    /** Writes a script that replaces the table. */
    public interface Content {
        void writeTo(Writer script) throws IOException;
    }

    /**
     * @param table with its family, such as {@code inet filter}
     * @param directory in a memory file system, because the rules are wrong after a reboot
     */
    public SavedNftTable(NftCommand nft, String table, Path directory) {
        this.nft = nft;
        this.table = table;
        this.file = directory.resolve(table.replace(' ', '-') + ".nft");
    }

    /** Checks the table periodically until {@link #stopRestoring}. */
    public void startRestoring(Executor executor) {
        executor.execute(() -> keepRestoring(CompletableFuture.delayedExecutor(
                NftTableFingerprint.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS, executor)));
    }

    private void keepRestoring(Executor later) {
        if (restore()) {
            later.execute(() -> keepRestoring(later));
        }
    }

    /** @return false after {@link #stopRestoring} */
    public boolean restore() {
        synchronized (lock) {
            try {
                if (restoring && Files.exists(file) && !NftTableFingerprint.isPresent(nft, table)) {
                    LOG.warn("Another program removed nftables table {}, restoring the previous agent's rules", table);
                    nft.load(Files.readString(file));
                }
            } catch (IOException e) {
                LOG.warn("Failed to restore nftables table {} from {}, retrying: {}", table, file, e.getMessage());
            }
            return restoring;
        }
    }

    /** To be called before current rules are written. Waits for a restoration in progress. */
    public void stopRestoring() {
        synchronized (lock) {
            restoring = false;
        }
    }

    /** Does nothing if the copy is up to date or recent, so it has to be called periodically. A failure keeps the earlier copy. */
    public void save(NftTableFingerprint stamp, Content content) {
        synchronized (lock) {
            if (saved.equals(Optional.of(stamp)) || System.nanoTime() - nextSave < 0) {
                return;
            }
            nextSave = System.nanoTime() + SAVE_INTERVAL.toNanos();
            try {
                Path next = Files.createDirectories(file.getParent()).resolve(file.getFileName() + ".new");
                try (Writer script = Files.newBufferedWriter(next)) {
                    content.writeTo(script);
                }
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
                saved = Optional.of(stamp);
            } catch (IOException e) {
                LOG.warn("Failed to save nftables table {} in {}, retrying: {}", table, file, e.toString());
            }
        }
    }

    /** For a table that has no rules. */
    void delete() throws IOException {
        synchronized (lock) {
            saved = Optional.empty();
            Files.deleteIfExists(file);
        }
    }
}
