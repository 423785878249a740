package org.nakhoda.db;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.postgres.DatabaseTemplate;
import org.nakhoda.db.postgres.EmbeddedPostgres;

/** An external PostgreSQL with an asynchronous streaming standby, as managed databases have them. */
final class PrimaryAndStandby implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path directory = TestServers.directory("nakhoda-failover-");
    private final Path primaryHome = DatabaseTemplate.in(directory.resolve("primary"));
    private final Path standbyHome = DatabaseTemplate.in(directory.resolve("standby"));
    private final EmbeddedPostgres primary;
    private final EmbeddedPostgres standby;

    /** Both begin as copies of one stopped database, so that the standby needs no base backup. */
    PrimaryAndStandby() throws IOException {
        primary = EmbeddedPostgres.start(primaryHome, directory.resolve("primary.log"), TIMEOUT);
        try {
            Files.createFile(standbyHome.resolve("data/standby.signal"));
            // A standby needs at least the max_connections that its copy was made with.
            Files.writeString(
                    standbyHome.resolve("data/postgresql.auto.conf"),
                    "max_connections = 100%nprimary_conninfo = 'host=127.0.0.1 port=%s user=nakhoda password=%s'%n"
                            .formatted(primaryPort(), read(primaryHome, "password")));
            standby = EmbeddedPostgres.start(standbyHome, directory.resolve("standby.log"), TIMEOUT);
        } catch (IOException | RuntimeException e) {
            primary.close();
            throw e;
        }
    }

    private static String read(Path home, String name) throws IOException {
        return Files.readString(home.resolve(name)).strip();
    }

    String primaryPort() throws IOException {
        return read(primaryHome, "port");
    }

    String standbyPort() throws IOException {
        return read(standbyHome, "port");
    }

    EmbeddedPostgres primary() {
        return primary;
    }

    EmbeddedPostgres standby() {
        return standby;
    }

    /** Names both servers, the standby first. */
    Settings.Database database() throws IOException {
        return new Settings.Database(
                "jdbc:postgresql://127.0.0.1:%s,127.0.0.1:%s/postgres".formatted(standbyPort(), primaryPort()),
                "nakhoda",
                read(primaryHome, "password"));
    }

    /** The standby gets all that has been committed so far, and nothing after it. */
    void stopReplication() throws Exception {
        String written = TestServers.query(primary, "select pg_current_wal_flush_lsn()");
        awaitOnStandby("pg_last_wal_replay_lsn() >= '" + written + "'");
        TestServers.execute(standby, "alter system set primary_conninfo = ''");
        TestServers.execute(standby, "select pg_reload_conf()");
        awaitOnStandby("not exists (select from pg_stat_wal_receiver)");
    }

    private void awaitOnStandby(String condition) throws Exception {
        Eventually.holds(() -> "t".equals(TestServers.query(standby, "select " + condition)));
    }

    void failOver() throws SQLException {
        primary.close();
        TestServers.execute(standby, "select pg_promote()");
    }

    @Override
    public void close() throws IOException {
        standby.close();
        primary.close();
        TestServers.delete(directory);
    }
}
