package org.nakhoda.db.backup;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.schema.SchemaMigration;

/** Current objects that are inserted many at once. The bytes of documents become text in the database and are copied nowhere before. */
final class ObjectInsertBatch implements AutoCloseable {
    private static final int ROWS = 500;
    private static final long BYTES = 8L << 20;
    private static final String KEY = "api_group, resource, namespace, name, uid, revision";

    private final PreparedStatement statement;
    private int rows;
    private long bytes;

    ObjectInsertBatch(Connection connection) throws SQLException {
        this.statement = connection.prepareStatement("insert into " + SchemaMigration.SCHEMA
                + ".current_object (document, " + KEY + ") values (convert_from(?, 'UTF8'), ?, ?, ?, ?, ?, ?)");
    }

    void add(byte[] document, ResourceKey key, String uid, Revision revision) throws SQLException {
        statement.setBytes(1, document);
        statement.setString(2, key.resource().group());
        statement.setString(3, key.resource().resource());
        statement.setString(4, key.namespace());
        statement.setString(5, key.name());
        statement.setString(6, uid);
        statement.setLong(7, revision.value());
        statement.addBatch();
        rows++;
        bytes += document.length;
        if (rows == ROWS || bytes >= BYTES) {
            flush();
        }
    }

    void flush() throws SQLException {
        if (rows > 0) {
            statement.executeBatch();
            rows = 0;
            bytes = 0;
        }
    }

    /** What is not flushed is forgotten. */
    @Override
    public void close() throws SQLException {
        statement.close();
    }
}
