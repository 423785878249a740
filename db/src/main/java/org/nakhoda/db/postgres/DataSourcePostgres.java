package org.nakhoda.db.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.nakhoda.config.settings.InvalidSettingsException;

/** A PostgreSQL behind a data source of the application server, which has its address and password and pools its connections. */
public final class DataSourcePostgres implements DatabaseServer {
    /** The writer's for good, and beside it the probe's, one for figures, and two for a migration, history or a backup. */
    private static final int CONNECTIONS = 5;

    private final String name;
    private final DataSource dataSource;

    public DataSourcePostgres(String name, DataSource pool, Duration socketTimeout) {
        this.name = name;
        this.dataSource = new ConnectionSource(
                () -> BorrowedConnection.of(SqlExceptionUnwrapper.of(pool.getConnection()), socketTimeout));
    }

    /**
     * On a thread of the application server's: others may not see its names.
     *
     * @throws InvalidSettingsException if it has no data source of this name
     */
    @SuppressWarnings(
            "BanJNDI") // the name is the administrator's, and the settings take none that leads out of the server
    public static DataSourcePostgres lookUp(String name, Duration socketTimeout) {
        String found;
        try {
            Object bound = InitialContext.doLookup(name);
            if (bound instanceof DataSource pool) {
                return new DataSourcePostgres(name, pool, socketTimeout);
            }
            found = "it is a " + bound.getClass().getName();
        } catch (NamingException e) {
            found = e.getMessage();
        }
        throw new InvalidSettingsException(List.of("data-source: the server has no data source " + name + " (" + found
                + "); specify the JNDI name of an existing one"));
    }

    /**
     * @return why this pool would break a promise of the store
     * @throws SQLException if it gives no connection at all, which time may heal
     */
    public Optional<String> fault() throws SQLException {
        List<Connection> held = new ArrayList<>();
        try {
            while (held.size() < CONNECTIONS) {
                held.add(dataSource.getConnection());
            }
            return Optional.empty();
        } catch (BorrowedConnection.Refused e) {
            return Optional.of(description() + " cannot be used: " + e.getMessage());
        } catch (SQLException e) {
            if (held.isEmpty()) {
                throw e;
            }
            return Optional.of(description() + " cannot be used: it provides only " + held.size()
                    + " connections at once (" + e.getMessage() + "); allow " + CONNECTIONS + " or more");
        } finally {
            for (Connection connection : held) {
                connection.close();
            }
        }
    }

    @Override
    public DataSource dataSource() {
        return dataSource;
    }

    @Override
    public String description() {
        return "the data-source " + name;
    }

    @Override
    public void close() {
        // the pool is the server's
    }
}
