package org.nakhoda.db.encryption;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.nakhoda.db.schema.SchemaMigration;

/** Changes that count only within an epoch. Each is one statement, so that a leader that freezes holds no lock against the next one. */
record EpochFencedUpdates(Connection connection, long epoch) {
    private static final String LED = "with led as materialized (select 1 from " + SchemaMigration.SCHEMA
            + ".leadership where id = 1 and epoch = ? for share), ";

    /**
     * @param changes common table expressions, each under the condition {@code exists (select from led)}
     * @throws SQLException also if the epoch is over, or the commit may not be replicated
     */
    void commit(String changes, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(LED + changes + " select 1 from led")) {
            statement.setLong(1, epoch);
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 2, parameters[i]);
            }
            try (ResultSet led = statement.executeQuery()) {
                if (!led.next()) {
                    throw new SQLException("epoch " + epoch + " has ended");
                }
            }
            if (statement.getWarnings() != null) {
                throw new SQLException("the commit may not be replicated", statement.getWarnings());
            }
        }
    }
}
