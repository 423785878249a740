package org.nakhoda.db.ha.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetrySchedule;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.peer.ChangeStreamInput;
import org.nakhoda.db.peer.ChangeStreamInput.Part;
import org.nakhoda.db.peer.PeerClient;
import org.nakhoda.db.peer.PeerException;
import org.nakhoda.db.peer.PeerRequest;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.watch.WatchCache;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps this member's memory like the leader's: reads the leader's feed, from the revision that memory is at, or from a whole
 * state where the leader's memory does not reach back that far. All that comes has been committed.
 */
public final class ChangeStreamReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeStreamReceiver.class);
    private static final Duration SILENCE = Duration.ofSeconds(2);

    /** How often it looks for a leader: reads at this master wait until it has found one. */
    private static final Duration PAUSE = Duration.ofMillis(30);

    /** Between attempts to follow the same leader. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    private final RoleSwitchableStore store;
    private final PeerClient peers;
    private final Supplier<Optional<Member>> leader;
    private final Object lock = new Object();

    /** The one that may write to memory. */
    @GuardedBy("lock")
    private Thread thread;

    /** What it reads from, perhaps closed already; null while it has no connection, and writes nothing. */
    @GuardedBy("lock")
    private ChangeStreamInput input;

    /** Whose it is. */
    @GuardedBy("lock")
    private Member source;

    private volatile Optional<Member> connected = Optional.empty();
    private volatile boolean everCurrent;

    /** @param leader who leads now, other than this member */
    public ChangeStreamReceiver(RoleSwitchableStore store, PeerClient peers, Supplier<Optional<Member>> leader) {
        this.store = store;
        this.peers = peers;
        this.leader = leader;
    }

    public void start() {
        synchronized (lock) {
            if (thread != null) {
                return;
            }
            thread = new Thread(this::run, "masters-change-stream");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** When this returns, memory is not written to any more. */
    public void stop() throws InterruptedException {
        Thread old;
        boolean writing;
        synchronized (lock) {
            old = thread;
            thread = null;
            writing = input != null;
            closeLocked();
            input = null;
        }
        if (old != null) {
            old.interrupt();
            if (writing) {
                // one that is still connecting, perhaps to a machine that is gone, ends by itself
                old.join();
            }
        }
        connected = Optional.empty();
    }

    /** Whoever led may be frozen, and its connection silent: it is not waited for. */
    public void leaderChanged() {
        Optional<Member> now = leader.get();
        synchronized (lock) {
            if (input != null && !now.equals(Optional.of(source))) {
                closeLocked();
            }
        }
    }

    @GuardedBy("lock")
    private void closeLocked() {
        if (input != null) {
            input.close();
        }
    }

    /** The leader whose changes come; it has opened its store. */
    public Optional<Member> connectedTo() {
        return connected;
    }

    /** Whether memory has been up to date at some time. */
    public boolean everCurrent() {
        return everCurrent;
    }

    private boolean running() {
        synchronized (lock) {
            return thread == Thread.currentThread();
        }
    }

    private void run() {
        RetrySchedule backoff = new RetrySchedule(new Backoff(PAUSE, LONGEST_PAUSE));
        Optional<Member> previous = Optional.empty();
        while (running()) {
            try {
                Optional<Member> member = leader.get();
                if (!member.equals(previous)) {
                    previous = member;
                    backoff.reset();
                }
                if (member.isPresent() && backoff.due()) {
                    // counted from the start, so that an attempt which waited for the leader's takeover is followed by
                    // the next at once
                    backoff.failed();
                    read(member.get(), backoff::reset);
                }
            } catch (PeerException e) {
                LOG.debug("Change stream from the leader ended: {}", e.getMessage());
            } catch (IOException e) {
                LOG.debug("Change stream from the leader failed", e);
            } catch (RuntimeException e) {
                LOG.error("Failed to follow the leader's change stream, retrying", e);
            }
            lost();
            try {
                Thread.sleep(PAUSE.toMillis());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Nothing is written to memory from here on, until there is another connection. */
    private void lost() {
        synchronized (lock) {
            if (thread == Thread.currentThread()) {
                input = null;
                connected = Optional.empty();
            }
        }
    }

    /** @param caughtUp run whenever memory is up to date */
    private void read(Member member, Runnable caughtUp) throws IOException {
        WatchCache feed = store.feed();
        Revision after = feed.state().revision();
        PeerRequest question = PeerRequest.of("feed").with("after", after.value());
        feed.checksumAt(after).ifPresent(checksum -> question.with("checksum", checksum));
        try (ChangeStreamInput opened = peers.feed(member, question, store.indexer(), SILENCE)) {
            synchronized (lock) {
                if (thread != Thread.currentThread()) {
                    return;
                }
                input = opened;
                source = member;
            }
            List<StoredObject> incoming = null;
            long currentAt = Long.MAX_VALUE;
            while (running()) {
                Part part = opened.next(key -> feed.state().get(key));
                if (part instanceof Part.Changes changes) {
                    feed.publish(changes.events());
                } else if (part instanceof Part.Objects objects && incoming != null) {
                    for (StoredObject object : objects.objects()) {
                        incoming.add(shared(object, feed.state().get(object.key())));
                    }
                } else if (part instanceof Part.Mark mark) {
                    ObjectNode content = mark.content();
                    switch (content.path("mark").asString("")) {
                        case "begin" -> {
                            store.keys().learn(EncryptionKeyUsageJson.read(content));
                            currentAt = content.path("revision").asLong();
                            connected = Optional.of(member);
                            LOG.info(
                                    "Following the change stream of {} from revision {}",
                                    member.name(),
                                    feed.state().revision());
                        }
                        case "state" -> incoming = new ArrayList<>();
                        case "complete" -> {
                            replace(feed, content, incoming);
                            incoming = null;
                        }
                        default ->
                            feed.compactTo(
                                    new Revision(content.path("compactedTo").asLong(0)));
                    }
                }
                if (incoming == null && feed.state().revision().value() >= currentAt) {
                    everCurrent = true;
                    caughtUp.run();
                }
            }
        }
    }

    private static void replace(WatchCache feed, ObjectNode mark, List<StoredObject> objects) {
        Revision revision = new Revision(mark.path("revision").asLong());
        feed.reset(
                ClusterStateSnapshot.of(revision, objects),
                new Revision(mark.path("compactedTo").asLong(0)));
        LOG.info("Loaded a snapshot of {} objects at revision {} from the leader", objects.size(), revision);
    }

    /** Keeps the copy that is in memory already, so that replacing the state does not need the heap twice. */
    private static StoredObject shared(StoredObject received, StoredObject held) {
        return held != null
                        && held.revision().equals(received.revision())
                        && Arrays.equals(held.json(), received.json())
                ? held
                : received;
    }
}
