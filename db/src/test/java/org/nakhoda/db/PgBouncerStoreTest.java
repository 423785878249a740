package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.key;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.postgres.ExternalPostgres;
import org.nakhoda.db.schema.DatabaseErrors;
import org.nakhoda.db.store.ClusterStore;

/** The contract through PgBouncer in transaction mode, with a role whose defaults are not durable. */
@Tag("long")
class PgBouncerStoreTest extends PostgresStoreContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static PrimaryAndStandby servers;
    private static PgBouncer pooler;

    @TempDir
    Path dataDir;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(PgBouncer.available(), "PgBouncer is taken from Debian's packages");
        servers = new PrimaryAndStandby();
        TestServers.execute(
                servers.primary(),
                "alter role nakhoda set synchronous_commit = off; alter role nakhoda set statement_timeout = '9s'");
        pooler = poolerOf(servers);
    }

    private static PgBouncer poolerOf(PrimaryAndStandby database) throws Exception {
        return new PgBouncer(
                database.primaryPort(),
                database.database().user(),
                database.database().password());
    }

    @AfterAll
    static void stop() throws Exception {
        if (pooler != null) {
            pooler.close();
        }
        if (servers != null) {
            servers.close();
        }
    }

    @Override
    DatabaseServer server() {
        return new ExternalPostgres(pooler.database(""), TIMEOUT);
    }

    @Test
    void everyCommitIsDurableAndWaitsForLocksOnlyBriefly() throws Exception {
        TestServers.forget(server());
        try (ClusterStore store = ClusterStoreFactory.openExternal(
                pooler.database(""), dataDir, SampleObjects.INDEXER, StoreOptions.defaults())) {
            assertThat(CommitSettings.of(store, servers.primary())).isEqualTo(CommitSettings.DURABLE);
        }
    }

    @Test
    void explicitTransactionsHaveTheSettingsToo() throws Exception {
        try (Connection connection = server().dataSource().getConnection()) {
            connection.setAutoCommit(false);
            for (int transaction = 0; transaction < 2; transaction++) {
                try (var statement = connection.prepareStatement("show synchronous_commit");
                        var row = statement.executeQuery()) {
                    row.next();
                    assertThat(row.getString(1)).isEqualTo("on");
                }
                connection.commit();
            }
        }
    }

    @Test
    void preparedStatementsThatTheUrlAsksForFailWithAdvice() throws Exception {
        DatabaseServer preparing = new ExternalPostgres(pooler.database("?prepareThreshold=1"), TIMEOUT);
        assertThatThrownBy(() -> {
                    try (Connection connection = preparing.dataSource().getConnection();
                            PreparedStatement statement = connection.prepareStatement("select 1")) {
                        statement.execute();
                        statement.execute();
                    }
                })
                .satisfies(e -> assertThat(DatabaseErrors.describe(e)).contains("PgBouncer", "prepareThreshold"));
    }

    @Test
    void aFailoverThatThePoolerHidesIsNoticedByTheNextCommit() throws Exception {
        try (PrimaryAndStandby database = new PrimaryAndStandby();
                PgBouncer own = poolerOf(database);
                ClusterStore store = ClusterStoreFactory.openExternal(
                        own.database(""), dataDir, SampleObjects.INDEXER, StoreOptions.defaults())) {
            store.commit(create(key("a"), "1")).join();
            database.stopReplication();
            store.commit(create(key("b"), "1")).join();

            database.failOver();
            own.switchTo(database.standbyPort());
            store.commit(create(key("c"), "1")).join();

            assertThat(TestServers.query(
                            database.standby(),
                            "select string_agg(name, '' order by name) from nakhoda.current_object"))
                    .isEqualTo("abc");
        }
    }
}
