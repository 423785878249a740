package org.nakhoda.db.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;

/**
 * The parameters that the store needs, whatever the defaults of an external server, database or role are. With
 * {@code synchronous_commit} off a crash loses acknowledged writes; every other value is the administrator's choice and stays. A
 * {@code statement_timeout} would cancel loading, migrations and the wait for synchronous standbys.
 */
public final class SessionSettings {
    private static final String SESSION = "select pg_backend_pid(), current_setting('synchronous_commit')";

    private static final String LOCK_TIMEOUT = "5s";

    private SessionSettings() {}

    /**
     * Sets the parameters for the session or, behind a connection pooler, for each transaction. A pooler is recognized by the process
     * id that it makes up for its client.
     *
     * @param preparesBehindPooler whether named prepared statements are used behind a pooler too
     * @return the connection to use; the one given is closed if this throws
     */
    static Connection apply(Connection connection, boolean preparesBehindPooler) throws SQLException {
        try {
            PGConnection driver = connection.unwrap(PGConnection.class);
            int prepareThreshold = driver.getPrepareThreshold();
            driver.setPrepareThreshold(0);
            boolean direct = applyIfDirect(connection, driver.getBackendPID());
            if (direct || preparesBehindPooler) {
                driver.setPrepareThreshold(prepareThreshold);
            }
            return direct ? connection : PerTransactionSettingsConnection.around(connection);
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static boolean applyIfDirect(Connection connection, int announcedPid) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            String synchronous;
            try (ResultSet session = statement.executeQuery(SESSION)) {
                session.next();
                if (session.getLong(1) != announcedPid) {
                    return false;
                }
                synchronous = session.getString(2);
            }
            // Set even if the defaults are right, so that reloading the server's configuration cannot change them.
            statement.execute("set statement_timeout = 0");
            statement.execute("set synchronous_commit = "
                    + PostgresSettings.quote(synchronous.equals("off") ? "on" : synchronous));
            return true;
        }
    }

    /** Makes statements that are created from now on wait for a lock only a few seconds. */
    public static void limitLockWaits(Connection connection) throws SQLException {
        if (!PerTransactionSettingsConnection.addTo(connection, "lock_timeout", LOCK_TIMEOUT)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("set lock_timeout = " + PostgresSettings.quote(LOCK_TIMEOUT));
            }
        }
    }
}
