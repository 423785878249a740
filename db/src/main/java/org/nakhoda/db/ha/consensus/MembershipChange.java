package org.nakhoda.db.ha.consensus;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.nakhoda.db.membership.Member;

/** An entry of the Raft log. It has an effect only on the version of the roster that it was decided on. */
public sealed interface MembershipChange {
    /** The version of the roster that this was decided on. */
    long expected();

    MembershipState applied(MembershipState roster);

    /** A member is known from now on, or has other addresses. It neither votes nor confirms commits by that. */
    record Joined(long expected, Member member) implements MembershipChange {
        @Override
        public MembershipState applied(MembershipState roster) {
            SortedMap<String, Member> members = new TreeMap<>(roster.members());
            members.put(member.name(), member);
            return roster.withMembers(members);
        }
    }

    /** A member is gone. */
    record Left(long expected, String name) implements MembershipChange {
        @Override
        public MembershipState applied(MembershipState roster) {
            SortedMap<String, Member> members = new TreeMap<>(roster.members());
            members.remove(name);
            return roster.withMembers(members);
        }
    }

    /** An epoch begins: {@code primary} is written from {@code position} of its write-ahead log on. */
    record Began(long expected, long epoch, String primary, long position) implements MembershipChange {
        @Override
        public MembershipState applied(MembershipState roster) {
            return roster.withEpoch(epoch, primary, position);
        }
    }

    /** Who has to confirm commits besides the primary: a half, rounded down, of these and the primary. */
    record Synchronous(long expected, Set<String> names) implements MembershipChange {
        public Synchronous {
            names = Set.copyOf(names);
        }

        @Override
        public MembershipState applied(MembershipState roster) {
            return roster.withSynchronous(names);
        }
    }
}
