package org.nakhoda.db.ha.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.db.Eventually;
import org.nakhoda.db.ha.consensus.EpochFork;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.postgres.ReplicatedPostgres;
import org.nakhoda.db.postgres.TestReplicas;

/** Whose orders a member's database takes, and when its copy counts: over real databases. */
@Timeout(120)
class LocalReplicaControllerTest {

    @TempDir
    private Path directory;

    private TestReplicas replicas;

    @BeforeEach
    void begin() throws IOException {
        replicas = new TestReplicas();
    }

    @AfterEach
    void end() throws IOException {
        replicas.close();
    }

    /** As it is after a start of the process: with what is on disk. */
    private LocalReplicaController started(DatabaseReplica replica) throws IOException {
        return new LocalReplicaController(replica, PromisedTerm.in(directory), directory, "b");
    }

    private Member member(String name) {
        return new Member(
                name, replicas.at(name).host(), 1, 2, 3, replicas.at(name).port());
    }

    private MembershipState led(long epoch, String primary) {
        TreeMap<String, Member> members = new TreeMap<>();
        members.put(primary, member(primary));
        return new MembershipState(
                1, members, epoch, Optional.of(primary), new TreeSet<>(List.of("a")), List.of(new EpochFork(epoch, 0)));
    }

    @Test
    void an_order_of_an_earlier_term_is_refused_and_has_no_effect_also_after_a_restart() throws Exception {
        replicas.startPrimary("a");
        DatabaseReplica replica = new PostgresReplica(replicas.startStandby("b", "a"));
        LocalReplicaController keeper = started(replica);
        assertThat(keeper.fence(5)).isPresent();

        for (LocalReplicaController each : List.of(keeper, started(replica))) {
            assertThatThrownBy(() -> each.fence(4)).isInstanceOf(FencedException.class);
            assertThatThrownBy(() -> each.follow(4, 1, member("a"), led(1, "a")))
                    .isInstanceOf(FencedException.class);
            assertThatThrownBy(() -> each.takeWrites(4)).isInstanceOf(FencedException.class);

            assertThat(each.takesWrites()).isFalse();
            assertThat(each.followedEpoch()).isZero();
            assertThat(replica.position().primary()).isFalse();
            assertThat(replica.streaming()).isFalse();
        }

        started(replica).takeWrites(5);
        assertThat(replica.position().primary()).isTrue();
    }

    @Test
    void a_copy_counts_only_when_the_leader_that_is_followed_says_in_the_promised_term_that_it_is_complete()
            throws Exception {
        ReplicatedPostgres primary = replicas.startPrimary("a");
        PostgresReplica replica = new PostgresReplica(replicas.start("b"));
        LocalReplicaController keeper = started(replica);
        assertThat(keeper.complete()).isFalse();
        keeper.follow(5, 1, member("a"), led(1, "a"));
        Eventually.holds(replica::streaming);
        long written = primary.walPosition();
        Eventually.holds(() -> replica.written() >= written);

        keeper.caughtUpWith("c", 5, written);
        keeper.caughtUpWith("a", 4, written);
        keeper.caughtUpWith("a", 6, written);
        keeper.caughtUpWith("a", 5, Long.MAX_VALUE);
        assertThat(keeper.complete()).isFalse();
        assertThat(keeper.fence(5)).isEmpty();
        assertThat(replica.streaming())
                .as("what does not count is not disturbed")
                .isTrue();
        assertThat(started(replica).complete()).as("after a restart").isFalse();
        assertThat(started(replica).fence(5)).as("after a restart").isEmpty();

        keeper.caughtUpWith("a", 5, written);

        assertThat(keeper.complete()).isTrue();
        assertThat(started(replica).complete()).as("after a restart").isTrue();
        assertThat(keeper.fence(5)).isPresent();
        assertThat(replica.streaming()).isFalse();
    }

    @Test
    void a_database_that_died_or_lost_its_primary_follows_again_with_what_it_has() throws Exception {
        ReplicatedPostgres primary = replicas.startPrimary("a");
        ReplicatedPostgres standby = replicas.startStandby("b", "a");
        DatabaseReplica replica = new PostgresReplica(standby);
        LocalReplicaController keeper = started(replica);
        MembershipState agreed = new MembershipState(
                1,
                led(1, "a").members(),
                1,
                Optional.of("a"),
                new TreeSet<>(List.of("a")),
                List.of(new EpochFork(1, Long.MAX_VALUE)));
        keeper.follow(5, 1, member("a"), agreed);
        Eventually.holds(replica::streaming);

        TestReplicas.kill(standby);
        keeper.follow(5, 1, member("a"), agreed);

        Eventually.holds(replica::streaming);
        assertThat(keeper.complete()).as("not copied anew").isTrue();

        primary.close();
        Eventually.holds(() -> !replica.streaming());
        keeper.follow(5, 1, member("a"), agreed);
        assertThat(keeper.complete()).as("not copied anew").isTrue();
    }

    @Test
    void a_primary_that_gives_its_place_away_is_none_at_once_and_follows() throws Exception {
        replicas.startPrimary("a");
        DatabaseReplica replica = new PostgresReplica(replicas.startStandby("b", "a"));
        LocalReplicaController keeper = started(replica);
        MembershipState agreed = led(1, "a");
        MembershipState three = new MembershipState(
                1, agreed.members(), 1, agreed.primary(), new TreeSet<>(List.of("a", "b", "c")), agreed.forks());
        keeper.takeWrites(5);
        assertThat(replica.position().primary()).isTrue();

        keeper.stepDown(4);
        assertThat(keeper.takesWrites()).as("after an order of another term").isTrue();
        keeper.stepDown(5);

        assertThat(keeper.takesWrites()).isFalse();
        assertThat(replica.position().primary()).isFalse();
        Eventually.holds(() -> {
            keeper.follow(6, 1, member("a"), three);
            return replica.streaming();
        });
    }
}
