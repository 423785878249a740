package org.nakhoda.db;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.schema.SchemaMigration;

/** A write through to the database, on a thread of {@code probes} so that it can be given up at the deadline. */
record DatabaseProbe(DatabaseServer server, ExecutorService probes, Duration deadline) {
    private static final String PROBE =
            "update " + SchemaMigration.SCHEMA + ".probe set at = clock_timestamp() where id = 1";

    /** Empty if the database is well. */
    Optional<String> trouble() {
        Future<?> answer = probes.submit(() -> {
            try (Connection connection = server.dataSource().getConnection();
                    Statement statement = connection.createStatement()) {
                return statement.executeUpdate(PROBE);
            }
        });
        try {
            answer.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (TimeoutException e) {
            return Optional.of(server.description() + " did not answer within " + deadline.toMillis() + " ms");
        } catch (ExecutionException e) {
            return Optional.of(server.description() + " failed: " + e.getCause().getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the probe was interrupted");
        }
    }
}
