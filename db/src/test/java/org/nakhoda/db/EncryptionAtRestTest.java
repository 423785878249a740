package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.db.SampleKeys.IDENTITY;
import static org.nakhoda.db.SampleKeys.NEW;
import static org.nakhoda.db.SampleKeys.OLD;
import static org.nakhoda.db.SampleKeys.SECRETS;
import static org.nakhoda.db.SampleKeys.awaitRewritten;
import static org.nakhoda.db.SampleKeys.forms;
import static org.nakhoda.db.SampleKeys.secret;
import static org.nakhoda.db.SampleKeys.secrets;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.data;
import static org.nakhoda.db.SampleObjects.delete;
import static org.nakhoda.db.SampleObjects.key;
import static org.nakhoda.db.SampleObjects.update;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.encryption.MasterEncryptionKeys;
import org.nakhoda.db.encryption.ReencryptionTask;
import org.nakhoda.db.history.HistoryRangeHash;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WriteOutcome;

/** What the tables and the backups of one master hold under an encryption configuration, and after it changes. */
class EncryptionAtRestTest extends BackupFixture {
    private void reopen(String... providers) {
        store.close();
        store = open(OPTIONS.withEncryption(secrets(providers)));
    }

    private String read(String name) {
        return data(store.get(secret(name)).orElseThrow());
    }

    /** A Secret whose first state is left only in {@code previous_document}; returns the last revision of that state. */
    private Revision changeAfterTheHistoryIsGone() throws Exception {
        StoredObject first = committed(create(secret("a"), "treasure one"));
        destroyAndPlace(compressed(backup()), "");
        store = open(OPTIONS);
        Revision before = committed(create(key("open"), "for all")).revision();
        committed(update(first, "treasure two"));
        assertThat(number("select count(previous_document) from nakhoda.event")).isOne();
        return before;
    }

    @Test
    void theTablesHoldCipherTextAndReadersWatchersAndViewsWork() throws Exception {
        reopen(NEW);
        Revision begin = committed(create(key("open"), "for all")).revision();
        committed(update(committed(create(secret("a"), "treasure one")), "treasure two"));
        committed(delete(committed(create(secret("b"), "treasure three"))));

        assertThat(forms(server)).containsOnly("new");
        assertThat(number("select count(object->>'data') from nakhoda.objects")).isOne();
        assertThat(number("select count(object->>'data') from nakhoda.events")).isOne();
        reopen(NEW);
        assertThat(read("a")).isEqualTo("treasure two");
        List<StoreEvent> events = new CollectingWatcher(store, SECRETS, begin).until(store.revision());
        assertThat(events)
                .extracting(event -> data(event.object()))
                .containsExactly("treasure one", "treasure two", "treasure three", "treasure three");
        assertThat(data(events.get(1).previous())).isEqualTo("treasure one");
    }

    @Test
    void everyColumnIsEncryptedRotatedAndDecryptedWithoutANewRevision() throws Exception {
        changeAfterTheHistoryIsGone();
        fill(1100);
        committed(delete(committed(create(secret("large"), "x".repeat(1 << 20)))));
        Revision revision = store.revision();
        String hash = "select sum(hashtext(concat(revision, at, document, previous_document))) from nakhoda.event";
        long history = number(hash);

        reopen(OLD);
        awaitRewritten(store, "old");
        assertThat(forms(server)).containsOnly("old");

        reopen(NEW, OLD);
        awaitRewritten(store, "new");
        assertThat(forms(server)).containsOnly("new");

        reopen(IDENTITY, NEW);
        awaitRewritten(store);
        assertThat(forms(server)).containsOnly("plain");
        assertThat(number(hash)).isEqualTo(history);
        assertThat(store.revision()).isEqualTo(revision);
    }

    @Test
    void writesBesideTheRewritingAreKept() throws Exception {
        IntStream.range(0, 600)
                .mapToObj(i -> store.commit(create(secret("s" + i), "before")))
                .toList()
                .forEach(CompletableFuture::join);

        reopen(NEW);
        store.list(SECRETS, "").objects().forEach(object -> committed(update(object, "beside")));
        awaitRewritten(store, "new");

        assertThat(forms(server)).containsOnly("new");
        reopen(NEW);
        assertThat(store.keyStatus().use().rewriting()).isFalse();
        assertThat(store.list(SECRETS, "").objects())
                .extracting(SampleObjects::data)
                .containsOnly("beside");
    }

    @Test
    void aStartWithoutAKeyThatOnlyTheHistoryNeedsNamesItAndFencesNobody() {
        reopen(OLD);
        committed(delete(committed(create(secret("a"), "treasure"))));

        for (StoreOptions lacking : List.of(OPTIONS, OPTIONS.withEncryption(secrets(NEW)))) {
            assertThatThrownBy(() -> open(lacking))
                    .isInstanceOf(EncryptionException.class)
                    .hasNoCause()
                    .hasMessageContaining("the aescbc key \"old\"");
        }
        assertThat(store.commit(create(secret("b"), "")).join()).isInstanceOf(WriteOutcome.Committed.class);
    }

    @Test
    void aDeposedLeaderRewritesNothingAndTheNextOneGoesOn() throws Exception {
        reopen(OLD);
        committed(create(secret("a"), "treasure"));
        long epoch = store.epoch().orElseThrow();
        store.close();
        ReencryptionTask rewriting = new ReencryptionTask(
                new DocumentEncryption(secrets(NEW, OLD)), new MasterEncryptionKeys(secrets(NEW, OLD)));
        try (Connection connection = server.dataSource().getConnection()) {
            rewriting.begin(connection, epoch);
            rewriting.step(connection, epoch, store.revision());
            TestServers.execute(server, "update nakhoda.leadership set epoch = epoch + 1");

            assertThatThrownBy(() -> rewriting.step(connection, epoch, store.revision()))
                    .hasMessageContaining("has ended");
        }

        assertThat(forms(server)).containsOnly("old", "new");
        assertThatThrownBy(() -> reopen(NEW)).hasMessageContaining("\"old\"");
        assertThatThrownBy(() -> reopen(OLD)).hasMessageContaining("\"new\"");
        reopen(NEW, OLD);
        awaitRewritten(store, "new");
        assertThat(forms(server)).containsOnly("new");
    }

    @Test
    void aBackupHoldsCipherTextNamesItsKeyAndGivesAnEarlierStateUnderAnother() throws Exception {
        Revision before = changeAfterTheHistoryIsGone();
        // the history stays plain text, as if the rewriting had not come to it
        TestServers.execute(server, "create rule stuck as on update to nakhoda.event do instead nothing");
        reopen(OLD);

        byte[] backup = backup();

        assertThat(forms(server)).contains("plain");
        assertThat(new String(backup, StandardCharsets.UTF_8))
                .contains("\"nakhodaBackup\":2", "\"encryptionKeys\":[\"aescbc:old:", "for all")
                .doesNotContain("treasure");
        destroyAndPlace(compressed(backup), before.toString());
        assertThatThrownBy(() -> reopen(NEW))
                .isInstanceOf(EncryptionException.class)
                .hasMessageContaining("the backup needs the aescbc key \"old\"");
        reopen(NEW, OLD);
        assertThat(forms(server)).containsOnly("new");
        reopen(NEW);
        assertThat(read("a")).isEqualTo("treasure one");
    }

    @Test
    void aKmsPluginsKeyRotatesAndWritesGoOnWithoutThePlugin() throws Exception {
        String provider;
        try (TestKms kms = new TestKms()) {
            provider = kms.provider();
            committed(create(secret("a"), "treasure"));
            reopen(provider);
            awaitRewritten(store, "vault");
            assertThat(forms(server)).containsOnly("vault");

            kms.keys = List.of("ring:two");
            assertThatThrownBy(() -> reopen(provider)).hasMessageContaining("the kms key \"vault\" (ring:one)");
            kms.keys = List.of("ring:two", "ring:one");
            reopen(provider);
            awaitRewritten(store, "vault");
            assertThat(store.keyStatus().use().needed()).containsOnly(new KeyId("kms", "vault", "ring:two"));

            kms.keys = List.of("ring:two");
            destroyAndPlace(compressed(backup()), "");
            reopen(provider);
            assertThat(read("a")).isEqualTo("treasure");
        }

        committed(create(secret("b"), "without the plugin"));
        assertThat(forms(server)).containsOnly("vault");
        assertThatThrownBy(() -> reopen(provider)).hasMessageContaining("failed to report its status");
    }

    @Test
    void aKeyStaysNeededWhileItsPluginRefuses() throws Exception {
        try (TestKms kms = new TestKms();
                Connection connection = server.dataSource().getConnection()) {
            reopen(kms.provider());
            committed(create(secret("a"), "treasure"));
            long epoch = store.epoch().orElseThrow();
            store.close();
            EncryptionConfiguration next = secrets(NEW, kms.provider());
            ReencryptionTask rewriting =
                    new ReencryptionTask(new DocumentEncryption(next), new MasterEncryptionKeys(next));
            rewriting.begin(connection, epoch);
            kms.keys = List.of("ring:two");

            assertThatThrownBy(() -> rewriting.step(connection, epoch, store.revision()))
                    .hasMessageContaining("NOT_FOUND");

            kms.keys = List.of("ring:one");
            while (rewriting.pause().isPresent()) {
                rewriting.step(connection, epoch, store.revision());
            }
            assertThat(forms(server)).containsOnly("new");
        }
    }

    @Test
    void aPlainBackupReachesTheDatabaseEncrypted() throws Exception {
        committed(create(secret("a"), "treasure"));
        byte[] backup = backup();
        assertThat(new String(backup, StandardCharsets.UTF_8)).contains("\"nakhodaBackup\":1", "treasure");
        destroyAndPlace(compressed(backup), "");

        reopen(NEW);

        assertThat(forms(server)).containsOnly("new");
        assertThat(number("select rewrites from nakhoda.encryption")).isZero();
        assertThat(read("a")).isEqualTo("treasure");
    }

    @Test
    void aDatabaseOfTheVersionBeforeCanBeComparedAndIsMigrated() throws Exception {
        Revision revision = committed(create(secret("a"), "treasure")).revision();
        store.close();
        TestServers.execute(
                server,
                "drop table nakhoda.encryption; delete from nakhoda.schema_history where version in ('3', '4');"
                        + " alter table nakhoda.event drop user_name cascade, drop manager, drop parent, drop routine");
        try (Connection connection = server.dataSource().getConnection()) {
            assertThat(HistoryRangeHash.of(connection, revision, revision).events())
                    .isOne();
        }

        reopen(NEW);

        awaitRewritten(store, "new");
        assertThat(forms(server)).containsOnly("new");
    }
}
