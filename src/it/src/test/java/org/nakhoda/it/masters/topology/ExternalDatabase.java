package org.nakhoda.it.masters.topology;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.nakhoda.it.cluster.ExternalPostgresServer;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.SqlSession;
import org.nakhoda.it.wire.Network;

/** The database that all masters share: a primary and an asynchronous standby, which swap their roles at each failover. */
public final class ExternalDatabase implements AutoCloseable {
    /** The build's PostgreSQL. */
    private static final Path PROGRAMS =
            Path.of(System.getProperty("nakhoda.home"), "src/dist/target/nakhoda/postgres");

    /** How the masters find the primary. */
    public enum Access {
        /** By a URL that names both servers. */
        DIRECT,
        PGBOUNCER
    }

    private final String url;
    private ExternalPostgresServer primary;
    private ExternalPostgresServer standby;
    private Optional<PgBouncer> pooler = Optional.empty();

    ExternalDatabase(Shell shell, Access access) throws IOException {
        primary = ExternalPostgresServer.start(shell, PROGRAMS, Network.CLIENTS);
        try {
            standby = primary.startStandby(primary.port() + 1);
            if (access == Access.PGBOUNCER) {
                pooler = Optional.of(new PgBouncer(shell, primary));
            }
        } catch (IOException | AssertionError | RuntimeException e) {
            close();
            throw e;
        }
        String hosts = pooler.isPresent() ? host(PgBouncer.PORT) : host(primary.port()) + "," + host(standby.port());
        url = "jdbc:postgresql://" + hosts + "/postgres";
    }

    private static String host(int port) {
        return Network.CLIENTS + ":" + port;
    }

    String url() {
        return url;
    }

    public ExternalPostgresServer primary() {
        return primary;
    }

    public ExternalPostgresServer standby() {
        return standby;
    }

    public Optional<PgBouncer> pooler() {
        return pooler;
    }

    /** Kills the primary and promotes the standby. There is no standby until {@link #replaceStandby}. */
    public void failOver() throws IOException, InterruptedException {
        ExternalPostgresServer failed = primary;
        failed.kill();
        primary = standby;
        standby = failed;
        try (SqlSession sql = primary.connect()) {
            sql.await("pg_promote()");
        }
        if (pooler.isPresent()) {
            pooler.get().switchTo(primary);
        }
    }

    /** Discards the standby and copies a new one from the primary. */
    public void replaceStandby() throws IOException {
        standby.close();
        standby = primary.startStandby(standby.port());
    }

    @Override
    public void close() {
        pooler.ifPresent(PgBouncer::close);
        if (standby != null) {
            standby.close();
        }
        primary.close();
    }
}
