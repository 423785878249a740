package org.nakhoda.db.ha.leadership;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.ha.replication.FollowPrimaryCommand;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;
import org.nakhoda.db.peer.PeerException;
import org.nakhoda.db.peer.PeerRequest;
import tools.jackson.databind.node.ObjectNode;

/** The requests that a change of leadership sends to the other masters. */
public final class GroupPeerClient {
    private static final Duration FENCING = Duration.ofSeconds(5);

    private final Member self;
    private final PeerClient peers;
    private final Executor executor;

    public GroupPeerClient(Member self, PeerClient peers, Executor executor) {
        this.self = self;
        this.peers = peers;
        this.executor = executor;
    }

    /**
     * The member has promised the term and is detached.
     *
     * @return completes with where it is, empty if its copy is not complete; exceptionally if it did not promise
     */
    CompletableFuture<Optional<DatabaseReplica.Position>> fence(Member member, long term) {
        return CompletableFuture.supplyAsync(() -> fenced(member, term), executor);
    }

    private Optional<DatabaseReplica.Position> fenced(Member member, long term) {
        try {
            ObjectNode answer = peers.ask(member, PeerRequest.of("fence").with("term", term), FENCING);
            if (!answer.path("counts").asBoolean(false)) {
                return Optional.empty();
            }
            return Optional.of(new DatabaseReplica.Position(
                    false, answer.path("epoch").asLong(), answer.path("end").asLong()));
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** The member does not lead in an earlier term any more, and its lease is over; completes exceptionally if that is not known. */
    CompletableFuture<Void> yield(Member member, long term) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        peers.ask(member, PeerRequest.of("yield").with("term", term), FENCING);
                    } catch (IOException e) {
                        throw new IllegalStateException(e.getMessage(), e);
                    }
                },
                executor);
    }

    /** Whether a member can write to the shared database now. One of an earlier release cannot say, and is assumed to. */
    public boolean reachesDatabase(Member member) {
        try {
            return peers.ask(member, PeerRequest.of("database"), FENCING)
                    .path("writable")
                    .asBoolean(false);
        } catch (PeerException unknownQuestion) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** They follow this primary from now on: the first commit waits for them. Returns at once. */
    void point(long term, MembershipState agreed) {
        agreed.members().values().stream()
                .filter(member -> !member.name().equals(self.name()))
                .forEach(member -> executor.execute(() -> FollowPrimaryCommand.send(peers, member, term, agreed)));
    }
}
