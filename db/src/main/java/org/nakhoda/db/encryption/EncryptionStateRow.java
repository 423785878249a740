package org.nakhoda.db.encryption;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.EncryptionKeyUsage;

/**
 * The database's record of its own encryption. A key is entered before the first document is written with it, and taken out after the last
 * one is rewritten.
 *
 * @param rules the {@link EncryptionConfiguration#writingRules} that all documents follow; empty while they are being rewritten
 */
public record EncryptionStateRow(Set<KeyId> keys, Optional<String> rules) {
    static final String TABLE = SchemaMigration.SCHEMA + ".encryption";

    /** Of a database in which everything is as this configuration writes it. */
    public static EncryptionStateRow following(EncryptionConfiguration configuration) {
        return new EncryptionStateRow(configuration.writingKeys(), Optional.of(configuration.writingRules()));
    }

    static EncryptionStateRow read(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select keys, rules from " + TABLE)) {
            row.next();
            Set<KeyId> keys = new HashSet<>();
            for (String key : (String[]) row.getArray(1).getArray()) {
                keys.add(KeyId.parse(key));
            }
            return new EncryptionStateRow(keys, Optional.ofNullable(row.getString(2)));
        }
    }

    /**
     * How often documents were rewritten. Two databases can be compared only where this is equal. The standby of an older build's
     * leader has no such table.
     */
    public static long rewrites(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet table = statement.executeQuery("select 1 where to_regclass('" + TABLE + "') is not null")) {
                if (!table.next()) {
                    return 0;
                }
            }
            try (ResultSet row = statement.executeQuery("select rewrites from " + TABLE)) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    EncryptionKeyUsage use() {
        return new EncryptionKeyUsage(keys, rules.isEmpty());
    }

    /** Within a transaction that holds the leadership's row. */
    public void write(Connection connection) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("update " + TABLE + " set keys = ?, rules = ?")) {
            statement.setObject(1, texts());
            statement.setString(2, rules.orElse(null));
            statement.executeUpdate();
        }
    }

    void write(EpochFencedUpdates fence) throws SQLException {
        fence.commit(
                "noted as (update " + TABLE + " set keys = ?, rules = ? where exists (select from led))",
                texts(),
                rules.orElse(null));
    }

    private String[] texts() {
        return keys.stream().sorted().map(KeyId::text).toArray(String[]::new);
    }
}
