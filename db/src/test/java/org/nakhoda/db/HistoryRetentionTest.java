package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.db.SampleObjects.CONFIG_MAPS;
import static org.nakhoda.db.SampleObjects.PODS;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.delete;
import static org.nakhoda.db.SampleObjects.document;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.update;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.backup.BackupSource;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.history.HistoryReaderPool;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.HistoryEntry;
import org.nakhoda.db.store.HistoryFilter;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;

/** How much history is kept, that it says who wrote, and that both outlast upgrades and backups. */
class HistoryRetentionTest extends BackupFixture {
    private static final WriteOrigin JANE = new WriteOrigin("jäne \"j\"", "kubectl", -7, false);
    private static final WriteOrigin BEAT = new WriteOrigin("node", "agent", WriteOrigin.NO_PARENT, true);
    private static final HistoryFilter ALL = new HistoryFilter.Within("", Set.of());

    /** What the releases before this one write into the history, of an object {@code a} at a revision. */
    private static final String EARLIER_WRITE = """
            insert into nakhoda.event
                (revision, kind, api_group, resource, namespace, name, uid, previous_revision, document, previous_document)
            values (REV, case REV when 1 then 'A' else 'M' end, '', 'configmaps', 'default', 'a', 'uid-of-a',
                    nullif(REV - 1, 0), 'DOCUMENT', null);
            insert into nakhoda.current_object values ('', 'configmaps', 'default', 'a', 'uid-of-a', REV, 'DOCUMENT')
            on conflict (api_group, resource, namespace, name)
            do update set revision = excluded.revision, document = excluded.document
            """;

    private void writeAsEarlierRelease(long revision, String data) throws SQLException {
        String json = new String(document(key("a"), data).at(new Revision(revision)), StandardCharsets.UTF_8);
        TestServers.execute(
                server, EARLIER_WRITE.replace("REV", Long.toString(revision)).replace("DOCUMENT", json));
    }

    private void reopen(StoreOptions options) {
        store.close();
        store = open(options);
    }

    private void beginWith(StoreOptions options) throws SQLException {
        store.close();
        TestServers.forget(server);
        store = open(options);
    }

    private StoredObject change(StoredObject object, String data, WriteOrigin origin) {
        return committed(new Write.Update(object.key(), object.revision(), document(object.key(), data), origin));
    }

    private List<HistoryEntry> writes(HistoryFilter filter) {
        try (HistoryReader past = store.past()) {
            return past.writes(filter, Revision.NONE, past.newest().next(), 100);
        }
    }

    private Optional<List<StoredObject>> at(Revision revision) {
        try (HistoryReader past = store.past()) {
            return past.listAt(CONFIG_MAPS, "", "", revision).map(ListResult::objects);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void a_released_format_is_migrated_with_its_history_and_its_masters_write_on(String version) throws Exception {
        // given
        store.close();
        TestServers.forget(server);
        Flyway.configure()
                .dataSource(server.dataSource())
                .schemas("nakhoda")
                .table("schema_history")
                .locations("classpath:org/nakhoda/db/schema/migration")
                .target(version)
                .load()
                .migrate();
        TestServers.execute(
                server, "create table nakhoda.event_0 partition of nakhoda.event for values from (0) to (50000)");
        writeAsEarlierRelease(1, "one");
        writeAsEarlierRelease(2, "two");

        // a follower that is upgraded before its leader reads what there is
        ClusterStateSnapshot seen = ClusterStateSnapshot.of(new Revision(2), List.of());
        try (HistoryReader past =
                new HistoryReaderPool(server.dataSource(), SampleObjects.INDEXER, DocumentEncryption.NONE).open(seen)) {
            assertThat(past.writes(ALL, Revision.NONE, new Revision(3), 9)).hasSize(2);
        }
        ByteArrayOutputStream early = new ByteArrayOutputStream();
        BackupSource.write(seen, server.dataSource(), DocumentEncryption.NONE, "test", Instant.now(), early);
        assertThat(early.toString(StandardCharsets.UTF_8)).contains("\"two\"").doesNotContain("\"user\"");

        // when this release leads, then an earlier one, then this again
        store = open(OPTIONS);
        change(store.get(key("a")).orElseThrow(), "three", JANE);
        store.close();
        writeAsEarlierRelease(4, "four");
        store = open(OPTIONS);

        // then
        assertThat(writes(ALL))
                .extracting(HistoryEntry::origin)
                .containsExactly(WriteOrigin.UNKNOWN, JANE, WriteOrigin.UNKNOWN, WriteOrigin.UNKNOWN);
        assertThat(at(new Revision(1)).orElseThrow())
                .extracting(SampleObjects::data)
                .containsExactly("one");
        assertThat(number("select count(*) from pg_indexes where tablename = 'event_0'"))
                .isEqualTo(5);
        assertThat(number("select count(user_name) from nakhoda.events")).isOne();
    }

    @Test
    void every_earlier_state_is_what_readers_saw_then() throws Exception {
        beginWith(OPTIONS.withHistory(Duration.ofDays(1), 1000, 16));
        Random random = new Random(1);
        Map<Revision, List<StoredObject>> seen = new HashMap<>();
        for (int i = 0; i < 60; i++) {
            ResourceKey key = key(CONFIG_MAPS, "ns" + random.nextInt(2), "o" + random.nextInt(4));
            String data = "v" + i;
            committed(store.get(key)
                    .map(object -> random.nextInt(3) == 0 ? delete(object) : update(object, data))
                    .orElse(create(key, data)));
            seen.put(store.revision(), everything(store));
        }

        try (HistoryReader past = store.past()) {
            seen.forEach((revision, objects) -> assertSame(
                    past.listAt(CONFIG_MAPS, "", "", revision).orElseThrow().objects(), objects));
            for (HistoryEntry write : past.writes(ALL, new Revision(12), new Revision(20), 9)) {
                assertThat(past.revisionAt(write.time())).contains(write.revision());
            }
        }
    }

    @Test
    void a_restored_cluster_has_its_history_with_who_wrote_also_from_a_backup_of_a_restored_one() throws Exception {
        StoredObject first = committed(create(key("a"), "one"));
        StoredObject beat = change(change(first, "two", JANE), "three", BEAT);
        List<HistoryEntry> written = writes(new HistoryFilter.Of(key("a")));
        StoredObject mistake = committed(update(beat, "mistake"));

        destroyAndPlace(compressed(backup()), beat.revision().toString());
        store = open(OPTIONS);
        assertThat(writes(new HistoryFilter.Of(key("a")))).isEqualTo(written);
        StoredObject later = change(beat, "four", JANE);
        destroyAndPlace(compressed(backup()), "");
        store = open(OPTIONS);

        assertThat(writes(new HistoryFilter.Of(key("a"))))
                .extracting(HistoryEntry::origin)
                .containsExactly(JANE, BEAT, JANE, WriteOrigin.UNKNOWN);
        assertThat(writes(ALL)).hasSize(3);
        assertThat(writes(new HistoryFilter.Family(Set.of(), Set.of(JANE.parent()))))
                .hasSize(2);
        assertSame(at(first.revision()).orElseThrow(), List.of(first));
        assertSame(at(later.revision()).orElseThrow(), List.of(later));
        assertThat(at(mistake.revision())).isEmpty();
    }

    @Test
    @Timeout(120)
    void young_history_stays_until_it_is_too_large() throws Exception {
        StoreOptions options = OPTIONS.withHistory(Duration.ofDays(7), 10, 300);
        beginWith(options);
        Revision first = committed(create(key("a"), "one")).revision();
        fill(1500);
        reopen(options);
        committed(create(key("after the chores"), ""));
        assertThat(at(first)).isPresent();
        String size =
                "select sum(pg_total_relation_size(inhrelid)) from pg_inherits where inhparent = 'nakhoda.event'::regclass";
        long limit = number(size) * 2 / 3;

        reopen(options.withHistoryUpTo(Duration.ofDays(7), limit));
        committed(create(key("after more chores"), ""));

        // A run of the compactor ends after 100 ms, and on a busy machine the next run has to finish the work.
        Eventually.holds(() -> number(size) <= limit);
        assertThat(number(size)).isBetween(limit / 2, limit);
        try (HistoryReader past = store.past()) {
            assertThat(past.listAt(PODS, "", "", first)).isEmpty();
            assertThat(past.listAt(PODS, "", "", new Revision(1200))).isPresent();
        }
    }

    @Test
    void old_history_goes_and_the_rest_begins_where_all_can_be_undone() throws Exception {
        StoreOptions options = OPTIONS.withHistory(Duration.ofDays(7), 150, 100);
        beginWith(options);
        StoredObject old = committed(create(key("a"), "one"));
        fill(150);
        Revision changed = committed(update(old, "two")).revision();
        fill(150);
        TestServers.execute(server, "update nakhoda.event set at = at - interval '8 days'");

        reopen(options);
        committed(create(key("after the chores"), ""));

        assertThat(number("select min(revision) from nakhoda.event")).isEqualTo(100);
        assertThat(at(new Revision(changed.value() - 1))).isEmpty();
        try (HistoryReader past = store.past()) {
            assertThat(past.revisionAt(past.begin().orElseThrow())).contains(changed);
        }
        assertThat(at(changed)).isPresent();
    }
}
