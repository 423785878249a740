package org.nakhoda.db.postgres;

import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import org.postgresql.PGProperty;
import org.postgresql.ds.PGSimpleDataSource;

/** The connection settings that every connection of the store shares. */
final class ConnectionDefaults {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private ConnectionDefaults() {}

    /** To the server beside this process; its port is set when it is known. */
    static PGSimpleDataSource local(String password, Duration socketTimeout) {
        PGSimpleDataSource source = configure(new PGSimpleDataSource(), socketTimeout, new Properties());
        source.setServerNames(new String[] {"127.0.0.1"});
        source.setDatabaseName("postgres");
        source.setUser(PostgresDirectory.USER);
        source.setPassword(password);
        return source;
    }

    /**
     * @param socketTimeout how long an answer may take before the connection counts as dead. It is the only time limit on
     *     a commit: a statement timeout would cancel the wait for the standbys and then report success.
     * @param given the parameters of a URL, which are left as they are
     */
    static PGSimpleDataSource configure(PGSimpleDataSource source, Duration socketTimeout, Properties given) {
        Map.of(
                        PGProperty.CONNECT_TIMEOUT, Long.toString(CONNECT_TIMEOUT.toSeconds()),
                        PGProperty.SOCKET_TIMEOUT, Long.toString(socketTimeout.toSeconds()),
                        PGProperty.TCP_KEEP_ALIVE, "true",
                        PGProperty.PREPARE_THRESHOLD, "1",
                        PGProperty.APPLICATION_NAME, "nakhoda")
                .forEach((property, value) -> {
                    if (!property.isPresent(given)) {
                        source.setProperty(property, value);
                    }
                });
        return source;
    }
}
