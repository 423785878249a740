package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.PooledConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.postgres.DataSourcePostgres;
import org.nakhoda.db.postgres.DatabaseTemplate;
import org.nakhoda.db.postgres.EmbeddedPostgres;
import org.nakhoda.db.schema.DatabaseCompatibilityCheck;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoreException;
import org.postgresql.ds.PGConnectionPoolDataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ds.common.BaseDataSource;

/** Somebody else's database that has not all that the store needs, which a real one is made to be by taking rights away. */
@Timeout(120)
class ExternalDatabaseRequirementsTest {
    private final Path directory = TestServers.directory("nakhoda-unfit-");
    private EmbeddedPostgres postgres;
    private String port;

    @BeforeEach
    void start() throws Exception {
        Path home = DatabaseTemplate.in(directory.resolve("postgres"));
        postgres = EmbeddedPostgres.start(home, directory.resolve("postgres.log"), Duration.ofSeconds(30));
        port = Files.readString(home.resolve("port")).strip();
        TestServers.execute(postgres, "create role guest login password 'guest'");
    }

    @AfterEach
    void stop() throws Exception {
        postgres.close();
        TestServers.delete(directory);
    }

    @Test
    void allThatItLacksIsSaidAtOnceWithItsNameAndNothingIsWritten() throws Exception {
        TestServers.execute(postgres, "revoke execute on function pg_try_advisory_xact_lock(bigint) from public");
        TestServers.execute(postgres, "revoke execute on function clock_timestamp() from public");

        assertThatThrownBy(this::open)
                .isInstanceOf(StoreException.class)
                .hasMessageContainingAll(
                        "\"PostgreSQL 18",
                        "transactional creation of a schema and tables (ERROR: permission denied for"
                                + " database postgres)",
                        "advisory locks (ERROR: permission denied for function pg_try_advisory_xact_lock)",
                        "clock_timestamp() and intervals (ERROR: permission denied",
                        "database-url",
                        "database-user")
                .hasMessageNotContaining("jsonb");
        assertThat(ours()).isZero();
    }

    @Test
    void aDatabaseThatOnlyReadsIsRefusedForIt() throws Exception {
        TestServers.execute(postgres, "grant create on database postgres to guest");
        TestServers.execute(postgres, "alter role guest set default_transaction_read_only = on");

        assertThatThrownBy(this::open).hasMessageContaining("cannot execute CREATE SCHEMA in a read-only transaction");
    }

    @Test
    void oneThatHasAllIsLeftAsItWas() throws Exception {
        assertThat(DatabaseCompatibilityCheck.of(postgres.dataSource()).lacks()).isEmpty();
        assertThat(ours()).isZero();
    }

    @Test
    void whoHasPassedIsNotTriedAgain() throws Exception {
        TestServers.execute(postgres, "grant create on database postgres to guest");
        open();
        TestServers.execute(postgres, "revoke create on database postgres from guest");
        TestServers.execute(postgres, "revoke execute on function pg_try_advisory_xact_lock(bigint) from public");

        open();
    }

    @Test
    void aSchemaMadeByItsOwnerBeforehandIsEnough() throws Exception {
        TestServers.execute(postgres, "create schema nakhoda authorization guest");

        open();
    }

    @Test
    void whatStandsInTheWayIsKnownBeforeAMasterStarts() throws Exception {
        // given a database in which the user may not make a schema
        Settings.Database guest =
                new Settings.Database("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "guest", "guest");
        assertThat(DatabasePreflight.fault(guest))
                .hasValueSatisfying(fault -> assertThat(fault).contains("permission denied for database postgres"));

        // then each repair leaves the next fault
        TestServers.execute(postgres, "grant create on database postgres to guest");
        assertThat(DatabasePreflight.fault(guest)).isEmpty();
        assertThat(DatabasePreflight.fault(new Settings.Database(guest.url(), "guest", "wrong")))
                .hasValueSatisfying(
                        fault -> assertThat(fault).contains("password authentication failed", "database-password"));
        assertThat(DatabasePreflight.fault(new Settings.Database(guest.url() + "ql", "guest", "guest")))
                .hasValueSatisfying(fault -> assertThat(fault).contains("\"postgresql\" does not exist"));
    }

    @Test
    void defaultsThatAreNotDurableAreOverriddenAndARefusedLoginIsNamed() throws Exception {
        TestServers.execute(
                postgres,
                "grant create on database postgres to guest;"
                        + " alter role guest set synchronous_commit = off; alter role guest set statement_timeout = '9s'");

        try (ClusterStore store = openAsGuest()) {
            assertThat(CommitSettings.of(store, postgres)).isEqualTo(CommitSettings.DURABLE);
            assertThat(store.probe()).isEmpty();

            TestServers.execute(postgres, "alter role guest password 'rotated'");
            assertThat(store.probe()).isEmpty();

            TestServers.execute(
                    postgres, "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'guest'");
            Eventually.is(() -> {
                assertThat(store.commit(SampleObjects.create(SampleObjects.key("a" + store.revision()), "1"))
                                .handle((outcome, error) -> error)
                                .join())
                        .isNotNull();
                assertThat(store.probe().orElse("")).contains("reconnecting", "password authentication failed");
            });
        }
    }

    @Test
    void aPoolIsRefusedForEachPromiseThatItWouldBreak() throws Exception {
        DataSourcePostgres pool =
                new DataSourcePostgres("jdbc/state", asGuest(new PGSimpleDataSource()), Duration.ofSeconds(30));
        assertThat(ClusterStoreFactory.fault(pool).orElseThrow()).contains("jdbc/state", "permission denied");
        TestServers.execute(postgres, "grant create on database postgres to guest");
        assertThat(ClusterStoreFactory.fault(pool)).isEmpty();

        TestServers.execute(postgres, "alter role guest set statement_timeout = '9s'");
        assertThat(ClusterStoreFactory.fault(pool).orElseThrow()).contains("statement_timeout of 9s");
        TestServers.execute(postgres, "alter role guest reset all; alter role guest set synchronous_commit = off");
        assertThat(ClusterStoreFactory.fault(pool).orElseThrow()).contains("synchronous_commit off");
        TestServers.execute(postgres, "alter role guest reset all; alter role guest connection limit 4");
        assertThat(ClusterStoreFactory.fault(pool).orElseThrow()).contains("allow 5 or more");
    }

    @Test
    void aPoolsConnectionCommitsAtOnceAndGoesBackAsItCame() throws Exception {
        // given a pool of one connection, which does not commit by itself
        PGConnectionPoolDataSource source = asGuest(new PGConnectionPoolDataSource());
        source.setDefaultAutoCommit(false);
        PooledConnection one = source.getPooledConnection();
        PGSimpleDataSource pool = new PGSimpleDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return one.getConnection();
            }
        };

        try (Connection borrowed = new DataSourcePostgres("jdbc/state", pool, Duration.ofSeconds(30))
                .dataSource()
                .getConnection()) {
            assertThat(borrowed.getAutoCommit()).isTrue();
            assertThat(borrowed.getNetworkTimeout()).isEqualTo(30_000);
            borrowed.createStatement().execute("set lock_timeout = '5s'");
            borrowed.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            borrowed.setReadOnly(true);
        }

        try (Connection next = pool.getConnection();
                ResultSet timeout = next.createStatement().executeQuery("show lock_timeout")) {
            timeout.next();
            assertThat(timeout.getString(1)).isEqualTo("0");
            assertThat(next.isReadOnly()).isFalse();
            assertThat(next.getNetworkTimeout()).isZero();
            assertThat(next.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        } finally {
            one.close();
        }
    }

    @Test
    void aConnectionThatBrokeSaysSoAndGoesBackAlsoWhereItsPoolHidesTheDriversFaults() throws Exception {
        // given a pool whose connections are proxies that do not unwrap what they catch, as Payara's
        Connection real = asGuest(new PGSimpleDataSource()).getConnection();
        List<String> called = new ArrayList<>();
        PGSimpleDataSource pool = new PGSimpleDataSource() {
            @Override
            public Connection getConnection() {
                return (Connection) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                            called.add(method.getName());
                            return method.invoke(real, arguments);
                        });
            }
        };
        Connection borrowed = new DataSourcePostgres("jdbc/state", pool, Duration.ofSeconds(30))
                .dataSource()
                .getConnection();

        real.close();

        assertThatThrownBy(borrowed::commit).isInstanceOf(SQLException.class);
        borrowed.close();
        assertThat(called).endsWith("close");
    }

    private <T extends BaseDataSource> T asGuest(T source) {
        source.setURL("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=guest&password=guest");
        return source;
    }

    private void open() {
        openAsGuest().close();
    }

    private ClusterStore openAsGuest() {
        Settings.Database database =
                new Settings.Database("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "guest", "guest");
        return ClusterStoreFactory.openExternal(database, directory, SampleObjects.INDEXER, StoreOptions.defaults());
    }

    private long ours() throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet found =
                        statement.executeQuery("select (select count(*) from pg_namespace where nspname = 'nakhoda')"
                                + " + (select count(*) from pg_class where relname like 'trial%')")) {
            found.next();
            return found.getLong(1);
        }
    }
}
