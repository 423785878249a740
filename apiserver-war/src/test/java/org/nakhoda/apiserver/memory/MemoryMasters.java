package org.nakhoda.apiserver.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.db.membership.ForwardedRequestHandler;
import org.nakhoda.db.membership.ForwardingResult;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MasterStatus;
import org.nakhoda.db.membership.MasterStatus.Role;
import org.nakhoda.db.membership.MastersException;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.RequestForwarder;

/** Masters who agree on whatever a test says. One object is shared by all; each has its own {@link #seenBy view}. */
public final class MemoryMasters {
    private final Map<String, Member> members = new TreeMap<>();
    private final Set<String> outdated = new HashSet<>();
    private final Map<String, String> troubles = new TreeMap<>();
    private final List<Consumer<MasterAdministration.Happening>> observers = new CopyOnWriteArrayList<>();
    private final Map<String, ForwardedRequestHandler> delegates = new TreeMap<>();
    private final List<String> orders = new CopyOnWriteArrayList<>();
    private volatile BooleanSupplier answerWanted = () -> true;
    private String leader;

    public synchronized void add(Member member) {
        members.put(member.name(), member);
    }

    /** These masters run a release that reports no feature level; the others run this one. */
    public synchronized void outdated(Set<String> names) {
        outdated.clear();
        outdated.addAll(names);
    }

    /** Null for nobody. */
    public synchronized void leader(String name) {
        leader = name;
    }

    /** Null for none. */
    public synchronized void trouble(String name, String words) {
        if (words == null) {
            troubles.remove(name);
        } else {
            troubles.put(name, words);
        }
    }

    public void happens(MasterAdministration.Happening happening) {
        observers.forEach(observer -> observer.accept(happening));
    }

    /** What was asked for. */
    public List<String> orders() {
        return List.copyOf(orders);
    }

    private synchronized List<MasterStatus> statuses() {
        List<MasterStatus> statuses = new ArrayList<>();
        for (Member member : members.values()) {
            boolean leads = member.name().equals(leader);
            Role role = members.size() == 1 ? Role.ALONE : leads ? Role.LEADER : Role.FOLLOWER;
            statuses.add(new MasterStatus(
                    member,
                    role,
                    leads,
                    !leads,
                    7,
                    leads ? Optional.empty() : Optional.of(4096L),
                    leads ? Optional.empty() : Optional.of(Duration.ofMillis(250)),
                    Optional.ofNullable(troubles.get(member.name())),
                    outdated.contains(member.name()) ? 0 : MasterKind.FEATURE_LEVEL));
        }
        return statuses;
    }

    private synchronized Optional<Member> leading() {
        return Optional.ofNullable(leader).map(members::get);
    }

    private synchronized Member member(String name) throws MastersException {
        Member member = members.get(name);
        if (member == null) {
            throw new MastersException(MastersException.Reason.NOT_FOUND, "master " + name + " not found");
        }
        return member;
    }

    /** Who does what others send to that master. */
    public synchronized ForwardedRequestHandler delegate(String name) {
        return delegates.get(name);
    }

    private synchronized void perform(String name, ForwardedRequestHandler delegate) {
        delegates.put(name, delegate);
    }

    /** @param delegations over which that master reaches the others */
    public MasterAdministration seenBy(String name, RequestForwarder delegations) {
        return new MasterAdministration() {
            /** Stays known after its removal. */
            private Member self;

            @Override
            public Member self() {
                synchronized (MemoryMasters.this) {
                    self = members.getOrDefault(name, self);
                    return self;
                }
            }

            @Override
            public List<MasterStatus> status() {
                return statuses();
            }

            @Override
            public Optional<Member> leader() {
                return leading();
            }

            @Override
            public Admission admit(Member member) throws MastersException {
                requireLeading();
                if (member.address().isEmpty()) {
                    throw new MastersException(MastersException.Reason.CONFLICT, "a master needs an address");
                }
                orders.add("admit " + member.name());
                add(member);
                synchronized (MemoryMasters.this) {
                    return new Admission("1b4e28ba-2fa1-11d2-883f-0016d3cca427", List.copyOf(members.values()));
                }
            }

            @Override
            public void transfer(String to) throws MastersException {
                requireLeading();
                orders.add("transfer " + member(to).name());
                // as with real ones, nobody leads for a while before the answer goes
                MemoryMasters.this.leader(null);
                if (!answerWanted.getAsBoolean()) {
                    orders.add("the answer is given up");
                }
                MemoryMasters.this.leader(name);
            }

            @Override
            public void remove(String gone) throws MastersException {
                requireLeading();
                orders.add("remove " + member(gone).name());
                synchronized (MemoryMasters.this) {
                    members.remove(gone);
                }
            }

            @Override
            public void perform(ForwardedRequestHandler delegate) {
                MemoryMasters.this.perform(name, delegate);
            }

            @Override
            public ForwardingResult delegate(Member member, byte[] work, BooleanSupplier wanted) {
                answerWanted = wanted;
                return delegations.send(member, work, wanted);
            }

            @Override
            public void observe(Consumer<Happening> observer) {
                observers.add(observer);
            }

            private void requireLeading() throws MastersException {
                if (leading().filter(member -> member.name().equals(name)).isEmpty()) {
                    throw new MastersException(MastersException.Reason.NOT_LEADING, name + " is not the leader");
                }
            }
        };
    }
}
