package org.nakhoda.db.raft;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands for election as soon as the leader is gone, or its time is up. Ratis itself looks only at the end of one random wait after
 * the other, each as long as an election timeout, so that it notices a dead leader up to two of them late.
 *
 * <p>A leader whose process has ended, as its machine says, is replaced at once and without a pre-vote, which the others would refuse for
 * as long as they may still take it for alive. A leader that is only silent is waited for with patience, and may answer
 * the pre-vote itself. Members stand one after the other in the order of names, so that they do not take votes from each other.
 * Where an election was won by nobody, the next one is begun in the same order.
 * Whatever this finds, it can do no more than begin an election, and no log that is shorter than another's wins one; if a later Ratis has
 * no such way in, its own waiting remains.
 */
final class LeaderFailureDetector implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderFailureDetector.class);

    /** After the voter before in the order of names, which has been elected by then if it can be. */
    private static final long STEP_MILLIS = 150;

    /** How long one that knows of no leader waits for somebody to be elected. */
    private static final long LEADERLESS_MILLIS = 1_000;

    private static final long IDLE_MILLIS = 100;
    private static final long PROBE_EVERY_MILLIS = 40;

    /** Whoever overslept so long was stopped itself, and hears first what has come meanwhile. */
    private static final long OVERSLEPT_MILLIS = 100;

    private final RaftServer.Division division;
    private final long patience;
    private final long suspicious;
    private final Method way;

    /** Since when the leader is known to be gone; 0 while it is not. */
    private long goneSince;

    /** Since when there is none that could be gone; 0 while there is one, or this member could not stand. */
    private long leaderlessSince;

    LeaderFailureDetector(RaftServer.Division division, RaftSettings.Pace pace) {
        this.division = division;
        this.patience = pace.patience().toMillis();
        this.suspicious = 2 * pace.heartbeat().toMillis();
        this.way = way(division);
    }

    private static Method way(RaftServer.Division division) {
        try {
            Method method = division.getClass().getDeclaredMethod("changeToCandidate", boolean.class);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn(
                    "Fast leader failure detection is disabled: this Ratis version cannot start an"
                            + " election immediately",
                    e);
            return null;
        }
    }

    /** Until interrupted. */
    @Override
    public void run() {
        long wait = IDLE_MILLIS;
        try (PeerDisconnectDetector wire = new PeerDisconnectDetector()) {
            while (way != null && !Thread.currentThread().isInterrupted()) {
                long asleep = System.nanoTime();
                boolean tripped = wire.trippedWithin(wait, leaderToReplace().map(RaftPeer::getAddress));
                long slept = Duration.ofNanos(System.nanoTime() - asleep).toMillis();
                try {
                    wait = slept - wait > OVERSLEPT_MILLIS && !tripped ? IDLE_MILLIS : look(tripped);
                } catch (RuntimeException e) {
                    LOG.debug("Failed to check the leader's health", e);
                    wait = IDLE_MILLIS;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * @param tripped whether the leader's process has just ended
     * @return for how many milliseconds nothing can happen
     */
    private long look(boolean tripped) {
        Optional<RaftPeer> leader = leaderToReplace();
        if (leader.isEmpty()) {
            goneSince = 0;
            lookForAny();
            return IDLE_MILLIS;
        }
        leaderlessSince = 0;
        FollowerInfoProto info = division.getInfo().getRoleInfoProto().getFollowerInfo();
        long silent = info.getLeaderInfo().getLastRpcElapsedTimeMs();
        boolean busy = info.getOutstandingOp() != 0;
        long turn = turn(leader.get().getId());
        boolean gone = tripped
                || (goneSince != 0 || silent >= suspicious)
                        && PeerDisconnectDetector.refuses(leader.get().getAddress());
        if (gone) {
            long now = System.nanoTime();
            goneSince = goneSince == 0 ? now : goneSince;
            long left = busy ? 1 : turn - Duration.ofNanos(now - goneSince).toMillis();
            if (left > 0) {
                return Math.min(left, PROBE_EVERY_MILLIS);
            }
            stand("leader " + leader.get().getId() + " disconnected", true);
            return IDLE_MILLIS;
        }
        goneSince = 0;
        if (busy || silent < suspicious) {
            return Math.max(1, suspicious - silent);
        }
        long left = patience + turn - silent;
        if (left > 0) {
            return Math.min(left, PROBE_EVERY_MILLIS);
        }
        stand("leader " + leader.get().getId() + " has been silent for " + silent + " ms", false);
        return IDLE_MILLIS;
    }

    private void lookForAny() {
        if (!mayStand() || division.getInfo().getLeaderId() != null) {
            leaderlessSince = 0;
            return;
        }
        long now = System.nanoTime();
        leaderlessSince = leaderlessSince == 0 ? now : leaderlessSince;
        if (Duration.ofNanos(now - leaderlessSince).toMillis() >= LEADERLESS_MILLIS + turn(null)) {
            leaderlessSince = 0;
            stand("no leader has been elected", false);
        }
    }

    /** Empty as well if this member is not one that could stand for election in its place. */
    private Optional<RaftPeer> leaderToReplace() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        return leader != null && mayStand()
                ? Optional.ofNullable(division.getRaftConf().getPeer(leader))
                : Optional.empty();
    }

    private boolean mayStand() {
        return division.getInfo().isFollower()
                && division.getInfo().isAlive()
                && division.getRaftConf().getPeer(division.getId()) != null;
    }

    /**
     * For how many milliseconds the voters before this one, in the order of names, have a chance to be elected.
     *
     * @param leader who has none; may be null
     */
    private long turn(RaftPeerId leader) {
        return STEP_MILLIS
                * division.getRaftConf().getCurrentPeers().stream()
                        .filter(voter -> !voter.getId().equals(leader))
                        .filter(voter -> voter.getId()
                                        .toString()
                                        .compareTo(division.getId().toString())
                                < 0)
                        .count();
    }

    private void stand(String why, boolean certain) {
        try {
            way.invoke(division, certain);
            LOG.info("Starting a leader election: {}", why);
        } catch (ReflectiveOperationException e) {
            // it has become something else meanwhile
            LOG.debug("Not starting a leader election", e);
        }
    }
}
