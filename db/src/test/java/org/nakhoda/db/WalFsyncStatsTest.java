package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.key;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.postgres.DatabaseTemplate;
import org.nakhoda.db.postgres.EmbeddedPostgres;
import org.nakhoda.db.postgres.ExternalPostgres;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.DatabaseStatistics;
import org.nakhoda.db.store.WriteOutcome;

/** What the database says of its fsyncs, and what becomes of the question when it says nothing. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class WalFsyncStatsTest {
    private static final int WRITES = 20;

    private final Path directory = TestServers.directory("nakhoda-fsyncs-");

    @AfterEach
    void delete() throws IOException {
        TestServers.delete(directory);
    }

    /** @param socketTimeout zero for an answer that is waited for without end */
    private EmbeddedPostgres embedded(Duration socketTimeout) {
        return EmbeddedPostgres.start(
                DatabaseTemplate.in(directory.resolve("postgres")), directory.resolve("postgres.log"), socketTimeout);
    }

    @Test
    void eachCommitIsAnFsyncAtLeastAndTakesTime() throws Exception {
        DatabaseServer server = embedded(Duration.ofSeconds(30));
        try (ClusterStore store =
                ClusterStoreFactory.openOver(server, SampleObjects.INDEXER, StoreOptions.defaults())) {
            DatabaseStatistics before = told(store, any -> true);

            write(store, "a");

            DatabaseStatistics after = told(store, now -> now.count() >= before.count() + WRITES);
            assertThat(after.took().orElseThrow()).isGreaterThan(before.took().orElseThrow());
        }
    }

    @Test
    void aFollowerTellsThoseOfItsOwnDatabaseWhichReceivesTheLog() throws Exception {
        try (TestMasters masters = new TestMasters()) {
            masters.first();
            ClusterStore follower = masters.join("m2");
            Eventually.is(
                    () -> assertThat(masters.leader().masters().orElseThrow().status())
                            .allMatch(status -> status.synchronous()));
            DatabaseStatistics before = told(follower, any -> true);

            write(masters.leader(), "a");

            DatabaseStatistics after = told(follower, now -> now.count() >= before.count() + WRITES);
            assertThat(after.took().orElseThrow()).isGreaterThan(before.took().orElseThrow());
        }
    }

    @Test
    @Tag("long")
    void anOlderServerCountsThemTooAndSaysHowLongTheyTookOnceItMeasuresThat() throws Exception {
        assumeTrue(Postgres15.available(), "this machine has no PostgreSQL 15 (Debian: postgresql-15)");
        try (Postgres15 postgres = Postgres15.start()) {
            DatabaseServer server = new ExternalPostgres(postgres.database(), Duration.ofSeconds(30));
            try (ClusterStore store =
                    ClusterStoreFactory.openOver(server, SampleObjects.INDEXER, StoreOptions.defaults())) {
                DatabaseStatistics before = told(store, any -> true);
                write(store, "a");
                DatabaseStatistics after = told(store, now -> now.count() >= before.count() + WRITES);
                assertThat(after.took()).as("zero would be a wrong answer").isEmpty();

                TestServers.execute(server, "alter system set track_wal_io_timing = on");
                TestServers.execute(server, "select pg_reload_conf()");
                write(store, "b");

                told(store, now -> now.took().filter(took -> took.toNanos() > 0).isPresent());
            }
        }
    }

    @Test
    void aDatabaseThatIsSilentIsNotWaitedFor() throws Exception {
        EmbeddedPostgres server = embedded(Duration.ZERO);
        try (ClusterStore store =
                ClusterStoreFactory.openOver(server, SampleObjects.INDEXER, StoreOptions.defaults())) {
            told(store, any -> true);

            signal("STOP", server.pid());
            try {
                assertThat(store.databaseStatistics()).isEmpty();
                assertThat(store.databaseStatistics()).as("asked again").isEmpty();
            } finally {
                signal("CONT", server.pid());
            }

            told(store, any -> true);
        }
    }

    @Test
    void aStoreThatIsClosedHasNoAnswer() {
        ClusterStore store = ClusterStoreFactory.openOver(
                embedded(Duration.ofSeconds(30)), SampleObjects.INDEXER, StoreOptions.defaults());

        store.close();

        assertThat(store.databaseStatistics()).isEmpty();
    }

    /** The first answer that is what is waited for. One that comes too late on a busy machine is asked for again. */
    private static DatabaseStatistics told(ClusterStore store, Predicate<DatabaseStatistics> awaited) throws Exception {
        AtomicReference<DatabaseStatistics> answer = new AtomicReference<>();
        Eventually.holds(() -> {
            store.databaseStatistics().filter(awaited).ifPresent(answer::set);
            return answer.get() != null;
        });
        return answer.get();
    }

    /** One after the other: none shares a transaction, or its fsync, with another. */
    private static void write(ClusterStore store, String prefix) {
        for (int i = 0; i < WRITES; i++) {
            assertThat(store.commit(create(key(prefix + i), "x")).join()).isInstanceOf(WriteOutcome.Committed.class);
        }
    }

    private static void signal(String name, long pid) throws Exception {
        Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start();
        assertThat(kill.waitFor()).isZero();
    }
}
