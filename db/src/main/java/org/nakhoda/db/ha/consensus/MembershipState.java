package org.nakhoda.db.ha.consensus;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.nakhoda.db.membership.Member;

/**
 * The membership that the masters have agreed on: the whole content of the Raft log. Immutable.
 *
 * @param version how many changes have been applied: every {@link MembershipChange} names the version that it was decided on
 * @param members all masters, by name, also those that do not vote yet
 * @param epoch the newest epoch; 0 before the first
 * @param primary whose database is written in that epoch; empty before the first
 * @param synchronous the members of whom enough have to confirm a commit, without the primary
 * @param forks the newest epochs' beginnings, the oldest first, at most {@value #FORKS}
 */
public record MembershipState(
        long version,
        SortedMap<String, Member> members,
        long epoch,
        Optional<String> primary,
        SortedSet<String> synchronous,
        List<EpochFork> forks) {
    public static final int FORKS = 200;

    public static final MembershipState EMPTY =
            new MembershipState(0, new TreeMap<>(), 0, Optional.empty(), new TreeSet<>(), List.of());

    public MembershipState {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        synchronous = Collections.unmodifiableSortedSet(new TreeSet<>(synchronous));
        forks = List.copyOf(forks);
    }

    public Optional<Member> member(String name) {
        return Optional.ofNullable(members.get(name));
    }

    /** The primary's addresses. */
    public Optional<Member> primaryMember() {
        return primary.flatMap(this::member);
    }

    /** This roster with a change applied; empty if the change was decided on another version. */
    public Optional<MembershipState> with(MembershipChange change) {
        return change.expected() == version ? Optional.of(change.applied(this)) : Optional.empty();
    }

    MembershipState withMembers(SortedMap<String, Member> changed) {
        return new MembershipState(version + 1, changed, epoch, primary, synchronous, forks);
    }

    MembershipState withSynchronous(Set<String> names) {
        return new MembershipState(version + 1, members, epoch, primary, new TreeSet<>(names), forks);
    }

    MembershipState withEpoch(long begun, String newPrimary, long position) {
        List<EpochFork> all = new ArrayList<>(forks);
        all.add(new EpochFork(begun, position));
        while (all.size() > FORKS) {
            all.remove(0);
        }
        return new MembershipState(version + 1, members, begun, Optional.of(newPrimary), synchronous, all);
    }
}
