package org.nakhoda.db.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import javax.sql.DataSource;
import org.nakhoda.config.settings.Settings;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.ds.PGSimpleDataSource;

/** A PostgreSQL 15 or newer that somebody else runs. */
public final class ExternalPostgres implements DatabaseServer {
    private final PGSimpleDataSource dataSource;

    public ExternalPostgres(Settings.Database database, Duration socketTimeout) {
        Properties given = Objects.requireNonNullElseGet(Driver.parseURL(database.url(), null), Properties::new);
        PGSimpleDataSource source = new Source(PGProperty.PREPARE_THRESHOLD.isPresent(given));
        source.setURL(database.url());
        // With one host there is no choice, and the server's own error says more than the driver's would.
        if (source.getServerNames().length > 1 && !PGProperty.TARGET_SERVER_TYPE.isPresent(given)) {
            source.setTargetServerType("primary");
        }
        if (!database.user().isEmpty()) {
            source.setUser(database.user());
        }
        if (!database.password().isEmpty()) {
            source.setPassword(database.password());
        }
        this.dataSource = ConnectionDefaults.configure(source, socketTimeout, given);
    }

    /** Gives connections that have the {@link SessionSettings}. */
    private static final class Source extends PGSimpleDataSource {
        private static final long serialVersionUID = 1;

        private final boolean preparesBehindPooler;

        Source(boolean preparesBehindPooler) {
            this.preparesBehindPooler = preparesBehindPooler;
        }

        @Override
        public Connection getConnection(String user, String password) throws SQLException {
            return SessionSettings.apply(super.getConnection(user, password), preparesBehindPooler);
        }
    }

    @Override
    public DataSource dataSource() {
        return dataSource;
    }

    @Override
    public String description() {
        return "PostgreSQL at " + String.join(",", dataSource.getServerNames()) + "/" + dataSource.getDatabaseName();
    }

    @Override
    public void close() {
        // its connections are closed by those who opened them; the server is not ours to stop
    }
}
