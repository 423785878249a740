package org.nakhoda.db.raft;

import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that Ratis runs for a follower, a candidate or a leader. Ratis 3.3.0 stops them without the lock under which it
 * changes roles, so a server that is closed while it wins an election keeps a leader's threads for ever. Ratis has no public way to
 * stop them.
 */
final class RatisRoleThreads {
    private static final Logger LOG = LoggerFactory.getLogger(RatisRoleThreads.class);

    private RatisRoleThreads() {}

    /** For a server that has been closed. */
    static void stop(RaftServer.Division division) {
        try {
            Object role = method(division, "getRole").invoke(division);
            synchronized (division) {
                // Ratis rejects a listener's change to candidate or leader, should one still be waiting for the lock.
                method(role, "transitionRole", RaftPeerRole.class).invoke(role, RaftPeerRole.LISTENER);
                method(role, "shutdownFollowerState").invoke(role);
                method(role, "shutdownLeaderElection").invoke(role);
                method(role, "shutdownLeaderState", boolean.class).invoke(role, true);
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn("Failed to stop the threads of the closed Raft server {}", division.getId(), e);
        }
    }

    private static Method method(Object target, String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = target.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
