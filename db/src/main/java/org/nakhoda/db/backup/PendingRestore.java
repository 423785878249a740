package org.nakhoda.db.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.nakhoda.config.backup.BackupReader;
import org.nakhoda.config.backup.BackupRecord;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoreException.Reason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A backup that waits in the data folder to become the cluster: {@code restore/backup.gz}, beside it {@code as-of} if an
 * earlier state is asked for. The launcher puts both there; the file's presence is what asks for it.
 *
 * <p>The import is one transaction. A process that is killed before it is committed begins again at its next start, one
 * that is killed afterwards sees that this database was made from this backup and only moves the file aside.
 */
public final class PendingRestore {
    private static final Logger LOG = LoggerFactory.getLogger(PendingRestore.class);

    private final Path backup;
    private final Path asOf;
    private final Path done;

    private PendingRestore(Path dataDir) {
        Path folder = dataDir.resolve("restore");
        this.backup = folder.resolve("backup.gz");
        this.asOf = folder.resolve("as-of");
        this.done = folder.resolve("restored.gz");
    }

    /**
     * Restores what waits in the data folder, if anything does. To be called before the store is opened over the server.
     *
     * @return the server, which is closed if this throws
     * @throws StoreException if there is a backup and it cannot be restored
     * @throws org.nakhoda.config.encryption.EncryptionException if it needs a key that is not here
     */
    public static DatabaseServer into(
            DatabaseServer server, Path dataDir, long partitionWidth, DocumentEncryption encryption) {
        PendingRestore restoration = new PendingRestore(dataDir);
        if (!Files.exists(restoration.backup)) {
            return server;
        }
        try {
            restoration.run(server, partitionWidth, encryption);
            return server;
        } catch (IOException | SQLException e) {
            server.close();
            throw new StoreException(
                    Reason.UNAVAILABLE, restoration.backup + " cannot be restored: " + e.getMessage(), e);
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private void run(DatabaseServer server, long partitionWidth, DocumentEncryption encryption)
            throws IOException, SQLException {
        SchemaMigration.run(server.dataSource());
        try (Connection connection = server.dataSource().getConnection()) {
            connection.setAutoCommit(false);
            try {
                alone(connection);
                BackupImport target = new BackupImport(connection, partitionWidth, encryption);
                if (target.empty()) {
                    fill(target);
                } else if (!target.madeFrom(sha256())) {
                    throw new IOException(
                            server.description() + " already contains a cluster, which is not overwritten; move "
                                    + backup + " away to keep that cluster, or restore into an empty database");
                }
                connection.commit();
            } catch (IOException | SQLException | RuntimeException e) {
                undo(connection, e);
                throw e;
            }
        }
        Files.move(backup, done, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Files.deleteIfExists(asOf);
    }

    private void fill(BackupImport target) throws IOException, SQLException {
        LOG.info("Restoring {}", backup);
        try (InputStream in = Files.newInputStream(backup)) {
            BackupImport.Imported imported = target.run(in, asked());
            LOG.info(
                    "Restored {} objects as of revision {} from a backup of revision {}; new revisions"
                            + " start after {}",
                    imported.objects(),
                    imported.asOf(),
                    imported.revision(),
                    imported.base());
        }
    }

    private RestoreTarget asked() throws IOException {
        return Files.exists(asOf) ? RestoreTarget.parse(Files.readString(asOf).strip()) : new RestoreTarget.Newest();
    }

    private String sha256() throws IOException {
        try (InputStream in = Files.newInputStream(backup)) {
            BackupReader reader = BackupReader.compressed(in);
            Optional<BackupRecord> record;
            do {
                record = reader.next();
            } while (record.isPresent());
            return reader.sha256();
        }
    }

    /** Who leads, or begins to lead, takes this row; see LeadershipRow. */
    private static void alone(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("select 1 from " + SchemaMigration.SCHEMA + ".leadership where id = 1 for update");
        }
    }

    private static void undo(Connection connection, Exception cause) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }
}
