package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.schema.SchemaMigration;

/**
 * The event table for who reads origins. A follower that was upgraded before its leader has a table without them: the leader
 * migrates.
 */
public final class EventTable {
    /** In the order in which {@link #origin} reads them. */
    public static final String ORIGIN = "user_name, manager, parent, routine";

    private static final String TABLE = SchemaMigration.SCHEMA + ".event";
    private static final String WITHOUT_ORIGINS =
            "(select *, tableoid, null::text as user_name, null::text as manager, null::bigint as parent, false as routine from "
                    + TABLE + ")";

    private EventTable() {}

    /** What to select from; it needs an alias. */
    public static String in(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("select 1 from pg_attribute where attrelid = '" + TABLE
                        + "'::regclass and attname = 'routine'")) {
            return found.next() ? TABLE : WITHOUT_ORIGINS;
        }
    }

    /** @param first the number of the first column of {@link #ORIGIN} */
    public static WriteOrigin origin(ResultSet row, int first) throws SQLException {
        return new WriteOrigin(
                Objects.requireNonNullElse(row.getString(first), ""),
                Objects.requireNonNullElse(row.getString(first + 1), ""),
                row.getLong(first + 2),
                row.getBoolean(first + 3));
    }
}
