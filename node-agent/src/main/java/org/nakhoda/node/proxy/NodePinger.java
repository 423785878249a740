package org.nakhoda.node.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nakhoda.api.net.IpAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pings the other nodes once a second with an ICMP echo. */
final class NodePinger implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodePinger.class);
    private static final int LONGEST_RESPONSE_MILLIS = 700;
    private static final int ASKED_AT_A_TIME = 16;
    private static final ThreadFactory DAEMONS = task -> {
        Thread thread = new Thread(task, "node-calls");
        thread.setDaemon(true);
        return thread;
    };

    private final SortedMap<String, IpAddress> nodes;
    private final UnreachableNodes silent;
    private final Consumer<Set<String>> changed;
    private final ExecutorService asking = Executors.newFixedThreadPool(ASKED_AT_A_TIME, DAEMONS);
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(DAEMONS);

    /**
     * @param nodes the addresses of the others by their names; a concurrent map that the caller keeps up to date
     * @param changed is told who has fallen silent, or speaks again
     */
    NodePinger(SortedMap<String, IpAddress> nodes, UnreachableNodes silent, Consumer<Set<String>> changed) {
        this.nodes = nodes;
        this.silent = silent;
        this.changed = changed;
    }

    void start() {
        synchronized (lock) {
            clock.scheduleWithFixedDelay(this::ask, 1, 1, TimeUnit.SECONDS);
        }
    }

    private void ask() {
        try {
            Set<String> others = silent.ask(List.copyOf(nodes.keySet()), this::answering);
            if (!others.isEmpty()) {
                others.forEach(name -> LOG.info(
                        silent.has(name)
                                ? "Node {} is unreachable: its endpoints get no new connections"
                                        + " while other endpoints exist"
                                : "Node {} is reachable again",
                        name));
                changed.accept(others);
            }
        } catch (RuntimeException e) {
            LOG.warn("Failed to check whether the other nodes are reachable", e);
        }
    }

    private Set<String> answering(Set<String> asked) {
        Map<String, CompletableFuture<Boolean>> answers = asked.stream()
                .collect(Collectors.toMap(
                        name -> name, name -> CompletableFuture.supplyAsync(() -> answers(nodes.get(name)), asking)));
        return answers.entrySet().stream()
                .filter(response -> response.getValue().join())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** @param address null if the node has just been deleted */
    private static boolean answers(IpAddress address) {
        try {
            return address != null && address.toInetAddress().isReachable(LONGEST_RESPONSE_MILLIS);
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            clock.shutdownNow();
        }
        asking.shutdownNow();
    }
}
