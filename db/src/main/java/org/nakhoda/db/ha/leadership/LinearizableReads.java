package org.nakhoda.db.ha.leadership;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.peer.PeerClient;
import org.nakhoda.db.peer.PeerRequest;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoreException.Reason;

/** What makes a read from memory linearizable: the leader's lease, or the leader's revision. */
public final class LinearizableReads {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration ANSWER = Duration.ofMillis(800);

    /** No backoff: a client waits for the end of a failover, for {@link #PATIENCE} at most, and all readers share one question. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final RoleSwitchableStore store;
    private final PeerClient peers;
    private final Supplier<Optional<LeaderTermLoop>> tenure;
    private final Supplier<Optional<Member>> leader;
    private final RequestCoalescer<Long> revisions;

    /**
     * @param tenure this member's time of leading, while it leads
     * @param leader whom to ask, while it follows
     */
    public LinearizableReads(
            RoleSwitchableStore store,
            PeerClient peers,
            Supplier<Optional<LeaderTermLoop>> tenure,
            Supplier<Optional<Member>> leader,
            Executor executor) {
        this.store = store;
        this.peers = peers;
        this.tenure = tenure;
        this.leader = leader;
        this.revisions = new RequestCoalescer<>(() -> CompletableFuture.supplyAsync(this::askRevision, executor));
    }

    /** See {@link org.nakhoda.db.store.ClusterStore#awaitCurrent}. */
    public void awaitCurrent() {
        try {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (System.nanoTime() < deadline) {
                if (current(deadline)) {
                    return;
                }
                Thread.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new StoreException(
                Reason.UNAVAILABLE,
                "cannot serve a consistent read, because no leader with a quorum responds: try again, or"
                        + " read with resourceVersion=0",
                null);
    }

    /** See {@link org.nakhoda.db.store.ClusterStore#isCurrent}. */
    public boolean isCurrent() {
        Optional<LeaderTermLoop> leading = tenure.get();
        return leading.isPresent()
                && leading.get().lease().holds()
                && tenure.get().equals(leading);
    }

    private boolean current(long deadline) throws InterruptedException {
        Optional<LeaderTermLoop> leading = tenure.get();
        if (leading.isPresent()) {
            // still leading after it is certain that it led then: what memory holds was all there was
            return leading.get().lease().require() && tenure.get().equals(leading);
        }
        if (leader.get().isEmpty()) {
            return false;
        }
        try {
            long left = Math.max(1, deadline - System.nanoTime());
            long revision = revisions.join().get(left, TimeUnit.NANOSECONDS);
            Duration patience = Duration.ofNanos(Math.max(1, deadline - System.nanoTime()));
            return store.feed().await(new Revision(revision), patience);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private long askRevision() {
        Member asked = leader.get().orElseThrow(() -> new IllegalStateException("there is no leader"));
        try {
            return peers.ask(asked, PeerRequest.of("revision"), ANSWER)
                    .path("revision")
                    .asLong();
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }
}
