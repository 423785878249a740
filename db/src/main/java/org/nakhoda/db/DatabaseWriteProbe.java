package org.nakhoda.db;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.schema.DatabaseErrors;
import org.nakhoda.db.schema.SchemaMigration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A write through to the database, on another thread so that it can be given up at the deadline.
 *
 * <p>A leader keeps one connection for it, and concurrent callers share one probe. PostgreSQL refuses new connections but serves
 * open ones when {@code max_connections} is reached or the password has changed, and the writer is not affected by either.
 */
final class DatabaseWriteProbe {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseWriteProbe.class);
    private static final String PROBE =
            "update " + SchemaMigration.SCHEMA + ".probe set at = clock_timestamp() where id = 1";

    private final DatabaseServer server;
    private final ExecutorService executor;
    private final Duration deadline;
    private final BooleanSupplier leads;
    private final Object lock = new Object();

    /** Null while there is none, or a probe is using it. */
    @GuardedBy("lock")
    private Connection idle;

    @GuardedBy("lock")
    private Future<?> underWay;

    @GuardedBy("lock")
    private long startedAt;

    /** @param leads whether the connection is to be kept */
    DatabaseWriteProbe(DatabaseServer server, ExecutorService executor, Duration deadline, BooleanSupplier leads) {
        this.server = server;
        this.executor = executor;
        this.deadline = deadline;
        this.leads = leads;
    }

    /** Empty if the database is well. */
    Optional<String> trouble() {
        try {
            current().get(deadline.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (TimeoutException e) {
            return Optional.of(server.description() + " did not respond within " + deadline.toMillis() + " ms");
        } catch (ExecutionException e) {
            return Optional.of(server.description() + " failed: " + DatabaseErrors.describe(e.getCause()));
        } catch (RejectedExecutionException e) {
            return Optional.of("the store is closed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the probe was interrupted");
        }
    }

    /** A probe that is overdue is not shared: its connection may lead to a server that is gone. */
    private Future<?> current() {
        synchronized (lock) {
            if (underWay == null || underWay.isDone() || System.nanoTime() - startedAt > deadline.toNanos()) {
                startedAt = System.nanoTime();
                underWay = executor.submit(() -> {
                    probe();
                    return null;
                });
            }
            return underWay;
        }
    }

    private void probe() throws SQLException {
        Connection kept = take();
        if (kept != null) {
            try {
                write(kept);
                return;
            } catch (SQLException e) {
                LOG.debug("Database probe failed on the cached connection, trying a new one", e);
            }
        }
        write(server.dataSource().getConnection());
    }

    private void write(Connection connection) throws SQLException {
        boolean kept = false;
        try {
            try (Statement statement = connection.createStatement()) {
                statement.executeUpdate(PROBE);
            }
            kept = leads.getAsBoolean() && keep(connection);
        } finally {
            if (!kept) {
                close(connection);
            }
        }
    }

    private boolean keep(Connection connection) {
        synchronized (lock) {
            if (idle != null || executor.isShutdown()) {
                return false;
            }
            idle = connection;
            return true;
        }
    }

    private Connection take() {
        synchronized (lock) {
            Connection kept = idle;
            idle = null;
            return kept;
        }
    }

    /** Closes the connection that is kept, if there is one. */
    void release() {
        Optional.ofNullable(take()).ifPresent(DatabaseWriteProbe::close);
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.debug("Failed to close a broken connection", e);
        }
    }
}
