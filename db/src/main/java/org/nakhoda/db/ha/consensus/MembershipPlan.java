package org.nakhoda.db.ha.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.nakhoda.db.membership.Member;

/**
 * What has to be done so that those who vote, and those who confirm commits, are the members of the {@link MembershipState}.
 *
 * <p>A member comes in by: taking part in the log without a vote; following the primary; confirming commits; voting. It goes
 * out in the reverse order: no vote any more, then no confirmation. One step at a time, so that at each moment whoever can elect a
 * leader and whoever can confirm a commit have a member in common: with {@code n} members a commit is held by
 * {@code n/2 + 1} of them, and the two sets differ by one member at most.
 */
public final class MembershipPlan {
    private MembershipPlan() {}

    /** One thing to do. */
    public sealed interface Step {
        record Learn(Member member) implements Step {}

        record Follow(Member member) implements Step {}

        record Confirm(SortedSet<String> synchronous) implements Step {}

        record Vote(Member member) implements Step {}

        record Remove(String name) implements Step {}
    }

    /**
     * The steps that can be taken now, in order. Those after a change of the membership wait for its effect.
     *
     * @param self the leader's and primary's name
     * @param epoch that it leads
     * @param views of the members that were heard of lately
     * @param near of whom the log and the database are nearly up to date
     */
    public static List<Step> of(
            String self,
            MembershipState roster,
            long epoch,
            Set<String> voters,
            Set<String> learners,
            Map<String, LastMemberReport> views,
            Set<String> near) {
        List<Step> steps = new ArrayList<>();
        for (Member member : roster.members().values()) {
            LastMemberReport view = views.get(member.name());
            boolean heardOf = view != null && !member.name().equals(self);
            if (heardOf && (view.followedEpoch() != epoch || !view.streaming())) {
                steps.add(new Step.Follow(member));
            }
        }
        steps.addAll(change(self, roster, voters, learners, views, near));
        return steps;
    }

    private static List<Step> change(
            String self,
            MembershipState roster,
            Set<String> voters,
            Set<String> learners,
            Map<String, LastMemberReport> views,
            Set<String> near) {
        // one difference at a time between who votes and who confirms: it is settled before another is made
        for (String name : roster.synchronous()) {
            if (!voters.contains(name)) {
                Member member = roster.members().get(name);
                return List.of(
                        member != null && learners.contains(name) && upToDate(name, views, near)
                                ? new Step.Vote(member)
                                : new Step.Confirm(without(roster.synchronous(), name)));
            }
        }
        for (String name : voters) {
            if (!roster.synchronous().contains(name)) {
                return List.of(new Step.Confirm(with(roster.synchronous(), name)));
            }
        }
        for (String name : union(voters, learners)) {
            if (!roster.members().containsKey(name) && !name.equals(self)) {
                return List.of(new Step.Remove(name));
            }
        }
        for (Member member : roster.members().values()) {
            String name = member.name();
            if (voters.contains(name) || !views.containsKey(name)) {
                continue;
            }
            if (!learners.contains(name)) {
                return List.of(new Step.Learn(member));
            }
            if (upToDate(name, views, near)) {
                return List.of(new Step.Confirm(with(roster.synchronous(), name)));
            }
        }
        return List.of();
    }

    private static boolean upToDate(String name, Map<String, LastMemberReport> views, Set<String> near) {
        LastMemberReport view = views.get(name);
        return view != null && view.streaming() && view.complete() && near.contains(name);
    }

    private static SortedSet<String> union(Set<String> some, Set<String> others) {
        SortedSet<String> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    private static SortedSet<String> with(Set<String> names, String name) {
        SortedSet<String> more = new TreeSet<>(names);
        more.add(name);
        return more;
    }

    private static SortedSet<String> without(Set<String> names, String name) {
        SortedSet<String> fewer = new TreeSet<>(names);
        fewer.remove(name);
        return fewer;
    }
}
