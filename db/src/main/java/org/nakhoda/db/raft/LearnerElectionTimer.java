package org.nakhoda.db.raft;

import java.util.Arrays;
import org.apache.ratis.server.RaftServer;

/**
 * The election timer that Ratis 3.3.0 runs for a learner, which never stands for election. When the learner gets its vote, Ratis
 * waits for that thread's end while it holds the server's lock. If the timer has just woken and wants that lock, both wait for ever;
 * and as the new voter counts already, a group that grew from one to two never has a leader again.
 */
final class LearnerElectionTimer {
    private LearnerElectionTimer() {}

    /** For a server that has just started. A voter's timer stays, and a learner is given a new one with its vote. */
    static void end(RaftServer.Division division) {
        ThreadGroup group = division.getThreadGroup();
        Thread[] threads = new Thread[2 * group.activeCount()];
        int count = group.enumerate(threads);
        // asked afterwards: no thread that was there before can be a voter's then
        if (division.getInfo().isListener()) {
            Arrays.stream(threads, 0, count)
                    .filter(thread -> thread.getName().endsWith("FollowerState"))
                    .forEach(Thread::interrupt);
        }
    }
}
