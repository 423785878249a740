package org.nakhoda.db.ha;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.db.ha.consensus.Consensus;
import org.nakhoda.db.ha.consensus.ConsensusException;
import org.nakhoda.db.ha.consensus.LastMemberReport;
import org.nakhoda.db.ha.consensus.MembershipChange;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.leadership.LeaderTermLoop;
import org.nakhoda.db.membership.ForwardedRequestHandler;
import org.nakhoda.db.membership.ForwardingResult;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MasterStatus;
import org.nakhoda.db.membership.MastersException;
import org.nakhoda.db.membership.MastersException.Reason;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerRequest;
import tools.jackson.databind.JsonNode;

/** The group as the administrator sees it. */
final class GroupAdministration implements MasterAdministration {
    private static final Duration ANSWER = Duration.ofSeconds(1);
    private static final Duration AGREEING = Duration.ofSeconds(5);
    private static final Duration LEAVING = Duration.ofSeconds(20);
    private static final long NEAR_BYTES = 16L << 20;

    private final MasterGroup group;

    GroupAdministration(MasterGroup group) {
        this.group = group;
    }

    @Override
    public Member self() {
        return group.self();
    }

    @Override
    public List<MasterStatus> status() {
        Optional<Member> leader = group.openLeader();
        if (leader.isPresent() && !leader.get().equals(group.self())) {
            try {
                List<MasterStatus> all = new ArrayList<>();
                for (JsonNode status : group.peers()
                        .ask(leader.get(), PeerRequest.of("masters"), ANSWER)
                        .path("masters")) {
                    all.add(MasterStatusJson.read(status));
                }
                return all;
            } catch (IOException e) {
                return own();
            }
        }
        return own();
    }

    /** As far as this member knows without asking. */
    List<MasterStatus> own() {
        MembershipState roster = group.roster();
        Consensus consensus = group.consensus();
        Optional<LeaderTermLoop> tenure = group.tenure();
        List<MasterStatus> all = new ArrayList<>();
        for (Member member : roster.members().values()) {
            String name = member.name();
            boolean self = name.equals(group.self().name());
            boolean leads = group.openLeader().filter(member::equals).isPresent();
            MasterStatus.Role role = leads
                    ? MasterStatus.Role.LEADER
                    : consensus.votes(name) ? MasterStatus.Role.FOLLOWER : MasterStatus.Role.LEARNER;
            Optional<LastMemberReport> view = tenure.flatMap(t -> t.view(name));
            all.add(new MasterStatus(
                    member,
                    role,
                    roster.primary().filter(name::equals).isPresent(),
                    roster.synchronous().contains(name),
                    leads
                            ? roster.epoch()
                            : view.map(LastMemberReport::followedEpoch).orElse(0L),
                    tenure.flatMap(t -> t.lag(name)).filter(lag -> !leads),
                    tenure.flatMap(t -> t.silence(name)).filter(silence -> !leads),
                    self ? ownTrouble() : trouble(tenure, view),
                    self
                            ? MasterKind.FEATURE_LEVEL
                            : view.map(LastMemberReport::featureLevel).orElse(0)));
        }
        return all;
    }

    private static Optional<String> trouble(Optional<LeaderTermLoop> tenure, Optional<LastMemberReport> view) {
        if (tenure.isEmpty()) {
            return Optional.empty();
        }
        if (view.isEmpty()) {
            return Optional.of("has not been reached yet");
        }
        if (view.get().trouble().isPresent()) {
            return view.get().trouble();
        }
        if (!view.get().streaming()) {
            return Optional.of("its database is not replicating");
        }
        return view.get().complete() ? Optional.empty() : Optional.of("its database is still catching up");
    }

    private Optional<String> ownTrouble() {
        if (group.tenure().isPresent()) {
            return Optional.empty();
        }
        if (!group.roster().members().containsKey(group.self().name())) {
            return Optional.of("this master has been removed from the group");
        }
        return group.openLeader().isPresent() ? Optional.empty() : Optional.of("no leader can be reached");
    }

    @Override
    public boolean isMember(String name) {
        return group.roster().members().containsKey(name);
    }

    @Override
    public Optional<Member> leader() {
        return group.openLeader();
    }

    @Override
    public Admission admit(Member member) throws MastersException {
        requireLeading();
        record(roster -> new MembershipChange.Joined(roster.version(), member));
        group.access().changed();
        List<Member> members = List.copyOf(group.roster().members().values());
        return new Admission(group.id().toString(), members);
    }

    @Override
    public void transfer(String name) throws MastersException {
        LeaderTermLoop tenure = requireLeading();
        requireKnown(name);
        if (name.equals(group.self().name())) {
            throw new MastersException(Reason.CONFLICT, "master " + name + " is already the leader");
        }
        if (!group.consensus().voters().contains(name)) {
            throw new MastersException(
                    Reason.CONFLICT, "master " + name + " is not a voter yet: wait until it is up to date");
        }
        if (tenure.lag(name).orElse(Long.MAX_VALUE) > NEAR_BYTES
                || tenure.view(name).filter(LastMemberReport::complete).isEmpty()) {
            String why = tenure.view(name).flatMap(LastMemberReport::trouble).orElse("wait until it is");
            throw new MastersException(Reason.CONFLICT, "master " + name + " is not up to date: " + why);
        }
        try {
            group.handOver(name);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MastersException(Reason.FAILED, "the transfer was interrupted");
        }
    }

    @Override
    public void remove(String name) throws MastersException {
        LeaderTermLoop tenure = requireLeading();
        requireKnown(name);
        if (name.equals(group.self().name())) {
            throw new MastersException(
                    Reason.CONFLICT, "master " + name + " is the leader: transfer leadership to another master first");
        }
        long voters =
                group.consensus().voters().stream().filter(v -> !v.equals(name)).count();
        long alive = group.consensus().voters().stream()
                .filter(v -> !v.equals(name))
                .filter(v -> v.equals(group.self().name())
                        || tenure.view(v).filter(LastMemberReport::streaming).isPresent())
                .count();
        if (alive <= voters / 2) {
            throw new MastersException(
                    Reason.CONFLICT,
                    "without " + name + " only " + alive + " of " + voters
                            + " masters would be healthy, which is not a quorum. Start another master first");
        }
        record(roster -> new MembershipChange.Left(roster.version(), name));
        awaitGone(name);
        group.access().changed();
    }

    private void awaitGone(String name) throws MastersException {
        long deadline = System.nanoTime() + LEAVING.toNanos();
        try {
            while (group.consensus().voters().contains(name)
                    || group.consensus().learners().contains(name)
                    || group.roster().synchronous().contains(name)) {
                if (System.nanoTime() > deadline) {
                    throw new MastersException(
                            Reason.FAILED,
                            "master " + name + " is still being removed, which is taking longer than usual");
                }
                Thread.sleep(20);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Decision {
        MembershipChange on(MembershipState roster);
    }

    private void record(Decision decision) throws MastersException {
        try {
            while (group.consensus()
                    .record(decision.on(group.roster()), AGREEING)
                    .isEmpty()) {
                requireLeading();
            }
        } catch (ConsensusException e) {
            throw new MastersException(Reason.FAILED, "the masters did not reach consensus: " + e.getMessage());
        }
    }

    private LeaderTermLoop requireLeading() throws MastersException {
        return group.tenure()
                .orElseThrow(() -> new MastersException(Reason.NOT_LEADING, "this master is not the leader"));
    }

    private void requireKnown(String name) throws MastersException {
        if (!group.roster().members().containsKey(name)) {
            throw new MastersException(
                    Reason.NOT_FOUND,
                    "master " + name + " not found; the masters are "
                            + String.join(", ", group.roster().members().keySet()));
        }
    }

    @Override
    public void perform(ForwardedRequestHandler delegate) {
        group.perform(delegate);
    }

    @Override
    public ForwardingResult delegate(Member member, byte[] work, BooleanSupplier wanted) {
        return group.delegations().send(member, work, wanted);
    }

    @Override
    public void observe(Consumer<Happening> observer) {
        group.observe(observer);
    }
}
