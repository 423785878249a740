package org.nakhoda.db.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.nakhoda.db.ha.consensus.EpochFork;
import org.nakhoda.db.ha.consensus.MembershipChange;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.membership.Member;

class MembershipCodecTest {
    private static final Member MEMBER = new Member("m1", "10.0.0.1", 6443, 6444, 6445, 6446);

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void every_change_is_read_as_it_was_written() {
        for (MembershipChange change : List.of(
                new MembershipChange.Joined(1, MEMBER),
                new MembershipChange.Left(2, "m1"),
                new MembershipChange.Began(3, 9, "m1", Long.MAX_VALUE),
                new MembershipChange.Synchronous(4, Set.of("m1", "m2")))) {
            assertThat(MembershipCodec.change(MembershipCodec.encode(change))).isEqualTo(change);
        }
    }

    @Test
    void a_roster_is_read_as_it_was_written() {
        TreeMap<String, Member> members = new TreeMap<>();
        members.put("m1", MEMBER);
        MembershipState roster = new MembershipState(
                5,
                members,
                3,
                Optional.of("m1"),
                new TreeSet<>(Set.of("m2")),
                List.of(new EpochFork(2, 10), new EpochFork(3, 20)));

        assertThat(MembershipCodec.roster(MembershipCodec.encode(roster))).isEqualTo(roster);
        assertThat(MembershipCodec.roster(MembershipCodec.encode(MembershipState.EMPTY)))
                .isEqualTo(MembershipState.EMPTY);
    }

    @Test
    void fields_of_a_later_version_are_skipped() {
        String left = "{\"format\":1,\"change\":\"Left\",\"expected\":2,\"name\":\"m1\",\"because\":{\"of\":[1]}}";

        assertThat(MembershipCodec.change(utf8(left))).isEqualTo(new MembershipChange.Left(2, "m1"));
    }

    @Test
    void what_cannot_be_understood_is_refused_rather_than_guessed() {
        assertThatThrownBy(() -> MembershipCodec.change(utf8("{\"format\":1,\"change\":\"Rested\",\"expected\":2}")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Rested");
        assertThatThrownBy(() -> MembershipCodec.roster(utf8("{\"format\":2,\"version\":1,\"epoch\":0}")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("format 2");
        assertThatThrownBy(() -> MembershipCodec.change(utf8("{\"format\":1,\"change\":\"Left\",\"expected\":2}")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("name");
    }
}
