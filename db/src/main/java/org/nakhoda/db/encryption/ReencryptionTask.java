package org.nakhoda.db.encryption;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.db.encryption.EncryptedColumn.Head;
import org.nakhoda.db.encryption.EncryptedColumn.Row;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings all stored documents to what the leader's configuration says, in place: no revision is given, and no watcher hears of it.
 *
 * <pre>
 *   begin ── the database follows other rules ──> each {@link EncryptedColumn}, step by step ──> old keys are released ──> done
 *     └───── it follows these ────────────────────────────────────────────────────────────────────────────────────────────^
 * </pre>
 *
 * <p>For one epoch and one thread, the writer's, between two batches: beside a commit it could miss a document that is just being
 * copied into the history. The next leader begins anew and passes over what is done.
 */
public final class ReencryptionTask {
    private static final Logger LOG = LoggerFactory.getLogger(ReencryptionTask.class);

    private static final int STEP_ROWS = 500;

    private static final int STEP_BYTES = 1 << 20;
    private static final Duration STEP_TIME = Duration.ofMillis(10);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    private final DocumentEncryption encryption;
    private final MasterEncryptionKeys keys;
    private final Deque<EncryptedColumn> columns = new ArrayDeque<>();
    private boolean pending;
    private Row after = Row.BEFORE_ALL;
    private long dueAt = System.nanoTime();
    private long rewritten;

    /** The newest revision when the last current object was rewritten: later events hold nothing old. */
    private Revision horizon = Revision.NONE;

    public ReencryptionTask(DocumentEncryption encryption, MasterEncryptionKeys keys) {
        this.encryption = encryption;
        this.keys = keys;
    }

    /** @throws EncryptionException if the database needs a key that is not here */
    public EncryptionStateRow requireKeys(Connection connection) throws SQLException {
        EncryptionStateRow row = EncryptionStateRow.read(connection);
        keys.learn(row.use());
        keys.require();
        return row;
    }

    /**
     * Enters the keys that this epoch writes with, before its first write. Called again after a reconnect, because the
     * database may have lost some of the progress.
     *
     * @throws EncryptionException as {@link #requireKeys} does
     */
    public void begin(Connection connection, long epoch) throws SQLException {
        EncryptionStateRow found = requireKeys(connection);
        EncryptionStateRow goal = EncryptionStateRow.following(encryption.configuration());
        columns.clear();
        after = Row.BEFORE_ALL;
        pending = false;
        if (found.equals(goal)) {
            return;
        }
        Set<KeyId> both = new HashSet<>(found.keys());
        both.addAll(goal.keys());
        note(new EncryptionStateRow(both, Optional.empty()), new EpochFencedUpdates(connection, epoch));
        columns.addAll(List.of(EncryptedColumn.values()));
        pending = true;
        LOG.info("Encryption configuration changed: re-encrypting the stored objects and their history");
    }

    /** How long until the next step, zero if it is due; empty if all is done. */
    public Optional<Duration> pause() {
        return pending ? Optional.of(Duration.ofNanos(Math.max(0, dueAt - System.nanoTime()))) : Optional.empty();
    }

    /** A short piece of the work, after which writes get three times as long. One that fails is repeated later. */
    public void step(Connection connection, long epoch, Revision newest) throws SQLException {
        long begun = System.nanoTime();
        Duration pause = AFTER_FAILURE;
        try {
            if (columns.isEmpty()) {
                finish(new EpochFencedUpdates(connection, epoch));
            } else {
                advance(columns.getFirst(), new EpochFencedUpdates(connection, epoch), newest);
            }
            pause = Duration.ofNanos(System.nanoTime() - begun).multipliedBy(3);
        } finally {
            dueAt = System.nanoTime() + pause.toNanos();
        }
    }

    private void advance(EncryptedColumn column, EpochFencedUpdates fence, Revision newest) throws SQLException {
        List<Head> heads = column.heads(fence.connection(), after, STEP_ROWS, encryption.headLength());
        int done = rewriteSome(column, fence, heads);
        if (column == EncryptedColumn.CURRENT) {
            horizon = newest;
        }
        boolean atEnd = done == heads.size() && done < STEP_ROWS;
        if (atEnd || (column != EncryptedColumn.CURRENT && after.revision().isAfter(horizon))) {
            columns.removeFirst();
            after = Row.BEFORE_ALL;
        } else {
            after = heads.get(done - 1).row();
        }
    }

    /** @return how many of the rows are dealt with: one at least, if there is one */
    private int rewriteSome(EncryptedColumn column, EpochFencedUpdates fence, List<Head> heads) throws SQLException {
        long begun = System.nanoTime();
        Map<Row, byte[]> documents = new HashMap<>();
        long bytes = 0;
        int done = 0;
        for (Head head : heads) {
            Row row = head.row();
            Optional<byte[]> document = outdated(head)
                    ? column.read(fence.connection(), row).flatMap(stored -> rewrite(row, stored))
                    : Optional.empty();
            if (document.isPresent()) {
                documents.put(row, document.get());
                bytes += document.get().length;
            }
            done++;
            if (bytes >= STEP_BYTES || System.nanoTime() - begun > STEP_TIME.toNanos()) {
                break;
            }
        }
        if (!documents.isEmpty()) {
            column.replace(fence, documents);
            rewritten += documents.size();
        }
        return done;
    }

    private boolean outdated(Head head) {
        GroupResource resource = head.row().key().resource();
        return head.text().filter(text -> !encryption.upToDate(resource, text)).isPresent();
    }

    /** What its key does not open is no reason to keep that key. A plugin that fails is, and fails the step. */
    private Optional<byte[]> rewrite(Row row, byte[] stored) {
        try {
            return Optional.of(encryption.rewrite(row.key(), stored));
        } catch (KmsException e) {
            throw e;
        } catch (EncryptionException e) {
            LOG.error("Failed to re-encrypt revision {}: {}", row.revision(), e.getMessage());
            return Optional.empty();
        }
    }

    private void finish(EpochFencedUpdates fence) throws SQLException {
        EncryptionStateRow goal = EncryptionStateRow.following(encryption.configuration());
        note(goal, fence);
        pending = false;
        LOG.info(
                "Re-encrypted {} stored documents; the database now needs {}",
                rewritten,
                goal.keys().isEmpty() ? "no key" : "only " + KeyId.inWords(goal.keys()));
    }

    private void note(EncryptionStateRow row, EpochFencedUpdates fence) throws SQLException {
        row.write(fence);
        keys.learn(row.use());
    }
}
