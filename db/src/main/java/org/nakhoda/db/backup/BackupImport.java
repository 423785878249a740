package org.nakhoda.db.backup;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.BackupReader;
import org.nakhoda.config.backup.BackupRecord;
import org.nakhoda.config.backup.RestorePoints;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.encryption.EncryptionStateRow;
import org.nakhoda.db.history.EventPartitions;
import org.nakhoda.db.schema.SchemaMigration;

/**
 * Fills an empty database from a backup, its history too, within the caller's transaction. Earlier states are made in the database by undoing
 * events, so memory does not grow with the backup. Documents reach the database as the present configuration encrypts them.
 */
final class BackupImport {
    private static final String SCHEMA = SchemaMigration.SCHEMA;

    /** What has changed since a revision is removed, and put back from the one event of each object that ended its state then. */
    private static final String UNDO = """
            delete from SCHEMA.current_object where revision > THEN;
            insert into SCHEMA.current_object (api_group, resource, namespace, name, uid, revision, document)
            select api_group, resource, namespace, name, uid, previous_revision,
                   coalesce(previous_document, (select document from SCHEMA.event p where p.revision = e.previous_revision))
            from SCHEMA.event e where revision > THEN and previous_revision <= THEN;
            delete from SCHEMA.event where revision > THEN
            """.replace("SCHEMA", SCHEMA);

    private final Connection connection;
    private final long partitionWidth;
    private final DocumentEncryption encryption;

    /**
     * @param revision the backup's
     * @param asOf the revision whose state is restored
     * @param base no revision up to this one will be given
     */
    record Imported(Revision revision, Revision asOf, Revision base, long objects) {}

    BackupImport(Connection connection, long partitionWidth, DocumentEncryption encryption) {
        this.connection = connection;
        this.partitionWidth = partitionWidth;
        this.encryption = encryption;
    }

    /** Whether there is nothing that an import would overwrite. */
    boolean empty() throws SQLException {
        return !exists("select 1 from " + SCHEMA + ".current_object limit 1")
                && !exists("select 1 from " + SCHEMA + ".event limit 1");
    }

    /** Whether this database was made from that backup. */
    boolean madeFrom(String sha256) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("select 1 from " + SCHEMA + ".restoration where sha256 = ?")) {
            statement.setString(1, sha256);
            try (ResultSet found = statement.executeQuery()) {
                return found.next();
            }
        }
    }

    private boolean exists(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(sql)) {
            return found.next();
        }
    }

    /**
     * Reads the whole backup. The caller commits, or rolls back if this throws.
     *
     * @throws org.nakhoda.config.backup.BackupException if the backup cannot be used
     */
    Imported run(InputStream compressed, RestoreTarget asked) throws IOException, SQLException {
        BackupReader reader = BackupReader.compressed(compressed);
        encryption.configuration().require(reader.header().encryptionKeys(), "the backup");
        RestorePoints points = new RestorePoints(reader.header());
        EventPartitions partitions = new EventPartitions(partitionWidth);
        partitions.read(connection);
        partitions.dropTo(connection, new Revision(Long.MAX_VALUE));
        try (ObjectInsertBatch objects = new ObjectInsertBatch(connection);
                EventImport events = new EventImport(connection, partitions, encryption)) {
            for (Optional<BackupRecord> record = reader.next(); record.isPresent(); record = reader.next()) {
                points.add(record.get());
                if (record.get() instanceof BackupRecord.StoredObject object) {
                    byte[] document = encryption.rewrite(object.key(), object.document());
                    objects.add(document, object.key(), object.uid(), object.revision());
                } else if (record.get() instanceof BackupRecord.Event event) {
                    events.add(event);
                } else if (record.get() instanceof BackupRecord.Before before) {
                    events.add(before);
                }
            }
            objects.flush();
            events.flush();
        }
        Revision newest = reader.header().revision();
        Revision asOf = points.resolve(asked);
        if (newest.isAfter(asOf)) {
            execute(UNDO.replace("THEN", asOf.toString()));
        }
        Revision first = partitions.goOnBeyond(connection, newest);
        remember(reader.sha256(), newest, asOf);
        EncryptionStateRow.following(encryption.configuration()).write(connection);
        return new Imported(newest, asOf, new Revision(first.value() - 1), count());
    }

    private void remember(String sha256, Revision revision, Revision asOf) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(
                "insert into " + SCHEMA + ".restoration (sha256, revision, as_of) values (?, ?, ?)")) {
            statement.setString(1, sha256);
            statement.setLong(2, revision.value());
            statement.setLong(3, asOf.value());
            statement.executeUpdate();
        }
    }

    private long count() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("select count(*) from " + SCHEMA + ".current_object")) {
            found.next();
            return found.getLong(1);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
