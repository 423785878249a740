package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.db.SampleKeys.IDENTITY;
import static org.nakhoda.db.SampleKeys.NEW;
import static org.nakhoda.db.SampleKeys.OLD;
import static org.nakhoda.db.SampleKeys.awaitRewritten;
import static org.nakhoda.db.SampleKeys.forms;
import static org.nakhoda.db.SampleKeys.secret;
import static org.nakhoda.db.SampleKeys.secrets;
import static org.nakhoda.db.SampleObjects.create;
import static org.nakhoda.db.SampleObjects.data;

import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.encryption.MasterEncryptionKeys;
import org.nakhoda.db.encryption.ReencryptionTask;
import org.nakhoda.db.membership.MasterStatus;
import org.nakhoda.db.store.EncryptionKeyUsage;
import org.nakhoda.db.store.HistoryEntry;
import org.nakhoda.db.store.HistoryFilter;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WriteOutcome;

/** Masters whose encryption configurations differ, as they do while keys are rotated. One test, for masters are slow to start. */
@Order(2)
@Timeout(300)
class HaKeyRotationTest {
    private final TestMasters masters = new TestMasters();

    @AfterEach
    void stop() throws Exception {
        masters.close();
    }

    @Test
    void keysRotateAndWhoLacksOneNeitherJoinsNorLeads() throws Exception {
        masters.encrypt("m1", secrets(OLD, NEW));
        masters.encrypt("m2", secrets(NEW, OLD));
        masters.first().commit(create(secret("a"), "treasure")).join();
        masters.join("m2");

        aMasterJoinsOnlyWithTheKey();
        aFollowerReadsThePastFromItsOwnDatabase();
        aStandbyThatIsBehindARewritingIsNotTakenForDamaged();
        aNewLeaderRewritesAllDatabases();
        aMasterThatLacksTheNewKeySaysSo();
        electedAllTheSameItHandsOver();
    }

    private void aMasterJoinsOnlyWithTheKey() throws Exception {
        assertThatThrownBy(() -> masters.join("m3"))
                .isInstanceOf(EncryptionException.class)
                .hasMessageContaining("\"old\"");
        assertThat(status("m3").role()).isEqualTo(MasterStatus.Role.LEARNER);

        masters.encrypt("m3", secrets(OLD));
        assertThat(data(masters.start("m3").get(secret("a")).orElseThrow())).isEqualTo("treasure");
        for (String name : List.of("m2", "m3")) {
            Eventually.holds(() -> status(name).role() == MasterStatus.Role.FOLLOWER);
        }
    }

    private void aFollowerReadsThePastFromItsOwnDatabase() {
        StoredObject first = ((WriteOutcome.Committed) masters.get("m1")
                        .commit(create(secret("gone"), "past treasure"))
                        .join())
                .object();
        masters.get("m1").commit(SampleObjects.delete(first)).join();
        masters.get("m2").awaitCurrent();

        try (HistoryReader past = masters.get("m2").past()) {
            assertThat(past.listAt(first.key().resource(), "", "", first.revision())
                            .orElseThrow()
                            .objects())
                    .extracting(SampleObjects::data)
                    .containsExactly("treasure", "past treasure");
            List<HistoryEntry> last = past.writes(
                    new HistoryFilter.Of(first.key()),
                    first.revision(),
                    past.newest().next(),
                    9);
            assertThat(past.versions(last).get(0).before().orElseThrow()).isEqualTo(first.json());
        }
    }

    private void aStandbyThatIsBehindARewritingIsNotTakenForDamaged() throws Exception {
        Eventually.is(() -> assertThat(masters.compare("m2", "m1")).containsOnly("same"));
        TestServers.execute(masters.get("m2").server(), "select pg_wal_replay_pause()");
        rewriteAtFirst(secrets(IDENTITY, OLD));

        assertThat(masters.compare("m2", "m1")).containsOnly("the documents are being re-encrypted");

        rewriteAtFirst(secrets(OLD));
        TestServers.execute(masters.get("m2").server(), "select pg_wal_replay_resume()");
        Eventually.is(() -> assertThat(masters.compare("m2", "m1")).containsOnly("same"));
    }

    private void rewriteAtFirst(EncryptionConfiguration configuration) throws SQLException {
        PostgresClusterStore leader = masters.get("m1");
        long epoch = leader.epoch().orElseThrow();
        ReencryptionTask rewriting =
                new ReencryptionTask(new DocumentEncryption(configuration), new MasterEncryptionKeys(configuration));
        try (Connection connection = leader.server().dataSource().getConnection()) {
            rewriting.begin(connection, epoch);
            while (rewriting.pause().isPresent()) {
                rewriting.step(connection, epoch, leader.revision());
            }
        }
    }

    private void aNewLeaderRewritesAllDatabases() throws Exception {
        masters.handOver("m2");

        awaitRewritten(masters.get("m1"), "new");
        Eventually.holds(() -> status("m1").trouble().isEmpty());
        for (String name : List.of("m1", "m2")) {
            Eventually.is(() -> assertThat(forms(masters.get(name).server())).containsOnly("new"));
        }
    }

    private void aMasterThatLacksTheNewKeySaysSo() throws Exception {
        Eventually.is(() -> assertThat(status("m3").trouble().orElse("")).contains("\"new\""));
        assertThatThrownBy(() -> masters.leader().masters().orElseThrow().transfer("m3"))
                .hasMessageContaining("\"new\"");
        assertThatThrownBy(() -> masters.get("m3").backup(OutputStream.nullOutputStream(), "test"))
                .hasMessageContaining("\"new\"");
    }

    /** The leader is made to believe that no key is needed, and so lets the leadership go where an election might put it. */
    private void electedAllTheSameItHandsOver() throws Exception {
        PostgresClusterStore leader = masters.get("m2");
        long epoch = leader.epoch().orElseThrow();
        leader.keys().learn(EncryptionKeyUsage.NONE);
        Eventually.holds(() ->
                status("m3").trouble().isEmpty() && status("m3").lagBytes().isPresent());

        leader.masters().orElseThrow().transfer("m3");

        Eventually.holds(() ->
                masters.leading().flatMap(name -> masters.get(name).epoch()).orElse(0L) > epoch);
        assertThat(masters.leading().orElseThrow()).isNotEqualTo("m3");
        assertThat(masters.leader().commit(create(secret("b"), "")).join()).isInstanceOf(WriteOutcome.Committed.class);
    }

    private MasterStatus status(String name) {
        return masters.leader().masters().orElseThrow().status().stream()
                .filter(status -> status.member().name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
