package org.nakhoda.db.ha.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.nakhoda.db.ha.consensus.EpochFork;
import org.nakhoda.db.ha.consensus.MemberJson;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;
import org.nakhoda.db.peer.PeerRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The leader's command to another member to follow a primary. It carries what the member has to know of the roster, for the Raft log may
 * bring that later.
 */
public record FollowPrimaryCommand(long term, Member primary, MembershipState agreed) {
    private static final Logger LOG = LoggerFactory.getLogger(FollowPrimaryCommand.class);
    private static final Duration ANSWER = Duration.ofSeconds(1);

    /** Sent once; the leader repeats it for as long as the member does not follow. */
    public static void send(PeerClient peers, Member to, long term, MembershipState agreed) {
        Member primary = agreed.primaryMember().orElseThrow();
        PeerRequest order = PeerRequest.of("follow").with("term", term).with("epoch", agreed.epoch());
        ObjectNode about = order.about();
        about.set("primary", MemberJson.write(primary));
        ArrayNode names = about.putArray("synchronous");
        agreed.synchronous().forEach(names::add);
        ArrayNode forks = about.putArray("forks");
        agreed.forks().forEach(fork -> forks.add(fork.epoch()).add(fork.position()));
        try {
            peers.ask(to, order, ANSWER);
        } catch (IOException e) {
            LOG.debug("Failed to tell {} to follow the primary", to.name(), e);
        }
    }

    public static FollowPrimaryCommand read(ObjectNode about) {
        Member primary = MemberJson.read(about.path("primary"));
        TreeSet<String> names = new TreeSet<>();
        about.path("synchronous").forEach(name -> names.add(name.asString("")));
        List<EpochFork> forks = new ArrayList<>();
        JsonNode numbers = about.path("forks");
        for (int i = 0; i + 1 < numbers.size(); i += 2) {
            forks.add(new EpochFork(numbers.get(i).asLong(), numbers.get(i + 1).asLong()));
        }
        TreeMap<String, Member> members = new TreeMap<>();
        members.put(primary.name(), primary);
        MembershipState agreed = new MembershipState(
                0, members, about.path("epoch").asLong(), Optional.of(primary.name()), names, forks);
        return new FollowPrimaryCommand(about.path("term").asLong(), primary, agreed);
    }
}
