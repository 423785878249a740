package org.nakhoda.db.ha;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetrySchedule;
import org.nakhoda.db.ha.consensus.LastMemberReport;
import org.nakhoda.db.ha.consensus.MembershipState;
import org.nakhoda.db.ha.consistency.ObjectRangeJson;
import org.nakhoda.db.ha.leadership.LeaderTermLoop;
import org.nakhoda.db.ha.leadership.LinearizableReads;
import org.nakhoda.db.ha.replication.ChangeStreamReceiver;
import org.nakhoda.db.ha.replication.ChangeStreamSender;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.ha.replication.EncryptionKeyUsageJson;
import org.nakhoda.db.ha.replication.FencedException;
import org.nakhoda.db.ha.replication.FollowPrimaryCommand;
import org.nakhoda.db.ha.replication.LocalReplicaController;
import org.nakhoda.db.ha.replication.RoleSwitchableStore;
import org.nakhoda.db.history.CorruptionErrorClassifier;
import org.nakhoda.db.history.HistoryRangeHash;
import org.nakhoda.db.history.ObjectRangeDigest;
import org.nakhoda.db.membership.ForwardedRequestHandler;
import org.nakhoda.db.peer.ChangeStreamOutput;
import org.nakhoda.db.peer.PeerException;
import org.nakhoda.db.peer.PeerRequest;
import org.nakhoda.db.peer.PeerService;
import org.nakhoda.db.store.EncryptionKeyUsage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Handles the other masters' requests. */
final class GroupPeerService implements PeerService {
    private static final Logger LOG = LoggerFactory.getLogger(GroupPeerService.class);

    /** Less than those who ask wait for an answer, see {@link LinearizableReads} and {@link ChangeStreamReceiver}. */
    private static final Duration ANSWER = Duration.ofMillis(600);

    private static final Duration FEED = Duration.ofMillis(1500);

    private final MasterGroup group;
    private final RoleSwitchableStore store;
    private final LocalReplicaController keeper;
    private final Executor executor;
    private final CorruptionReports damage;
    private final AtomicBoolean following = new AtomicBoolean();

    /**
     * The leader repeats its order five times a second, and a failed attempt may have copied its whole database. The longest delay is
     * below the pause after which {@link LocalReplicaController} stops counting a database as stuck. Used only while {@link #following} is set.
     */
    private final RetrySchedule followBackoff =
            new RetrySchedule(new Backoff(Duration.ofMillis(200), Duration.ofSeconds(4)));

    private long orderedEpoch;

    GroupPeerService(MasterGroup group, RoleSwitchableStore store, LocalReplicaController keeper, Executor executor) {
        this.group = group;
        this.store = store;
        this.keeper = keeper;
        this.executor = executor;
        this.damage = new CorruptionReports(group, executor);
    }

    /** A new member has to be believed by its certificate alone: the roster with itself and with the others comes by Raft. */
    @Override
    public boolean knows(String name) {
        MembershipState roster = group.roster();
        return !roster.members().containsKey(group.self().name())
                || roster.members().containsKey(name);
    }

    @Override
    public ObjectNode answer(String caller, PeerRequest question) throws PeerException, InterruptedException {
        ObjectNode about = question.about();
        return switch (question.name()) {
            case "fence" -> fence(about.path("term").asLong());
            case "yield" -> yielded(about.path("term").asLong());
            case "follow" -> follow(FollowPrimaryCommand.read(about));
            case "status" ->
                status(
                        caller,
                        about.path("term").asLong(0),
                        about.path("written").asLong(0),
                        EncryptionKeyUsageJson.read(about));
            case "revision" -> revision();
            case "database" ->
                Json.object().put("writable", store.probeExternalDatabase().isEmpty());
            case "masters" -> masters();
            case "hash" ->
                hash(
                        caller,
                        new Revision(about.path("from").asLong()),
                        new Revision(about.path("to").asLong()));
            case "objects" -> {
                ObjectRangeDigest.Bounds bounds = ObjectRangeJson.bounds(about);
                yield ObjectRangeJson.write(read(caller, () -> store.objects(bounds, Optional.empty())));
            }
            case "damage" -> {
                damage.told(caller, about);
                yield Json.object();
            }
            case "delegate" -> {
                delegate();
                yield Json.object();
            }
            default -> throw new PeerException("this master does not support the peer request " + question.name());
        };
    }

    @Override
    public byte[] perform(X509Certificate certificate, byte[] work) throws PeerException {
        return delegate().perform(certificate, work);
    }

    private ForwardedRequestHandler delegate() throws PeerException {
        return group.delegate().orElseThrow(() -> new PeerException("this master is still starting"));
    }

    private ObjectNode fence(long term) throws PeerException, InterruptedException {
        try {
            Optional<DatabaseReplica.Position> position = keeper.fenceForOther(term);
            ObjectNode answer = Json.object().put("counts", position.isPresent());
            position.ifPresent(here -> answer.put("epoch", here.epoch()).put("end", here.end()));
            return answer;
        } catch (FencedException | IOException | SQLException e) {
            throw new PeerException(e.getMessage());
        }
    }

    private ObjectNode yielded(long term) throws PeerException {
        try {
            keeper.yield(term);
            return Json.object();
        } catch (FencedException | IOException e) {
            throw new PeerException(e.getMessage());
        }
    }

    /** Begun, not waited for: a copy takes its time. */
    private ObjectNode follow(FollowPrimaryCommand order) {
        if (!following.compareAndSet(false, true)) {
            return Json.object().put("busy", true);
        }
        if (order.agreed().epoch() != orderedEpoch) {
            orderedEpoch = order.agreed().epoch();
            followBackoff.reset();
        }
        if (!followBackoff.due()) {
            following.set(false);
            return Json.object().put("busy", true);
        }
        String name = order.primary().name();
        executor.execute(() -> {
            try {
                keeper.follow(order.term(), order.agreed().epoch(), order.primary(), order.agreed());
                followBackoff.reset();
            } catch (FencedException e) {
                LOG.info("Not following {}: {}", name, e.getMessage());
            } catch (IOException | SQLException | RuntimeException e) {
                LOG.warn(
                        "Failed to follow {}, retrying in {} ms",
                        name,
                        followBackoff.failed().toMillis(),
                        e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                following.set(false);
            }
        });
        return Json.object();
    }

    private ObjectNode status(String leader, long term, long written, EncryptionKeyUsage keys)
            throws PeerException, InterruptedException {
        try {
            keeper.caughtUpWith(leader, term, written);
        } catch (IOException | SQLException e) {
            throw new PeerException(e.getMessage());
        }
        // a leader that does not know yet that it is none any more may ask, too
        if (group.role() == MasterGroup.Role.FOLLOWING) {
            store.keys().learn(keys);
        }
        Optional<String> lack = store.keys().lack();
        Optional<String> trouble = keeper.copied()
                .map(bytes -> "the database is being copied: " + (bytes >> 20) + " MB so far")
                .or(keeper::trouble)
                .or(group::trouble);
        return new LastMemberReport(
                        keeper.followedEpoch(),
                        keeper.streaming(),
                        keeper.complete() && lack.isEmpty(),
                        store.feed().state().revision().value(),
                        lack.or(() -> trouble),
                        MasterKind.FEATURE_LEVEL)
                .json();
    }

    private ObjectNode revision() throws PeerException, InterruptedException {
        LeaderTermLoop tenure = beginning(ANSWER);
        long revision = store.feed().state().revision().value();
        if (!tenure.lease().require()
                || group.tenure().filter(now -> now == tenure).isEmpty()) {
            throw new PeerException("this master cannot confirm that it is the leader");
        }
        return Json.object().put("revision", revision);
    }

    /** Who asks a master that has just been elected hears of it as soon as it leads, and need not ask again and again. */
    private LeaderTermLoop beginning(Duration patience) throws PeerException, InterruptedException {
        return group.tenureWithin(patience).orElseThrow(() -> new PeerException("this master is not the leader"));
    }

    private ObjectNode hash(String caller, Revision from, Revision to) throws PeerException {
        HistoryRangeHash hash = read(caller, () -> store.hash(from, to));
        return Json.object()
                .put("events", hash.events())
                .put("sha256", hash.sha256())
                .put("rewrites", hash.rewrites())
                .put("compactedTo", store.feed().compactedTo().value());
    }

    private interface Reading<T> {
        T read() throws SQLException;
    }

    /** From the database here, and once more if that seems to be damaged. */
    private <T> T read(String caller, Reading<T> reading) throws PeerException {
        for (boolean again = false; ; again = true) {
            try {
                return reading.read();
            } catch (SQLException | IllegalStateException e) {
                Optional<String> broken = CorruptionErrorClassifier.in(e);
                if (broken.isPresent() && !again) {
                    continue;
                }
                broken.ifPresent(what -> damage.found(caller, what));
                throw new PeerException(e.getMessage());
            }
        }
    }

    private ObjectNode masters() {
        ObjectNode answer = Json.object();
        ArrayNode all = answer.putArray("masters");
        new GroupAdministration(group).own().forEach(status -> all.add(MasterStatusJson.write(status)));
        return answer;
    }

    @Override
    public void feed(String caller, PeerRequest question, ChangeStreamOutput out)
            throws IOException, InterruptedException {
        LeaderTermLoop tenure = beginning(FEED);
        Revision after = new Revision(question.about().path("after").asLong(0));
        boolean diverged = diverged(after, question.about().path("checksum"));
        if (diverged) {
            store.followerDiverged(caller, after);
        }
        new ChangeStreamSender(
                        store.feed(),
                        () -> group.tenure().filter(now -> now == tenure).isPresent() && knows(caller),
                        out)
                .send(after, diverged, store.keys().use());
    }

    /**
     * Whether a follower has a change that this leader lacks. That happens if an external database lost it together with the
     * previous leader.
     *
     * @param checksum of the follower's newest event; missing if it has none in memory, or is of an earlier release
     */
    private boolean diverged(Revision newest, JsonNode checksum) {
        OptionalLong here = store.feed().checksumAt(newest);
        return newest.isAfter(store.feed().state().revision())
                || (checksum.isNumber() && here.isPresent() && here.getAsLong() != checksum.asLong());
    }
}
