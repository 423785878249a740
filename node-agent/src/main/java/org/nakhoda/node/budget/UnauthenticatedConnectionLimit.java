package org.nakhoda.node.budget;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The connections that have not yet made an authorized request. Every pod can reach the agent's ports, and each connection takes heap, so
 * the oldest one is closed when there are too many.
 */
public final class UnauthenticatedConnectionLimit {
    public static final int MAX = 256;

    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Set<Channel> oldestFirst = new LinkedHashSet<>();

    public void add(Channel channel) {
        Channel evicted = null;
        synchronized (lock) {
            oldestFirst.add(channel);
            if (oldestFirst.size() > MAX) {
                evicted = oldestFirst.iterator().next();
                oldestFirst.remove(evicted);
            }
        }
        channel.closeFuture().addListener(closed -> remove(channel));
        if (evicted != null) {
            evicted.close();
        }
    }

    public void remove(Channel channel) {
        synchronized (lock) {
            oldestFirst.remove(channel);
        }
    }
}
