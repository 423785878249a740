package org.nakhoda.node.shutdown;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.nakhoda.node.spec.PodSpecs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kubernetes' graceful node shutdown. A machine that goes down stops its services while the network is still there, and waits for them: so the
 * agent needs no lock on the shutdown, only to tell this end from a restart of its own.
 */
public final class GracefulNodeShutdown {
    public static final String REFUSAL = "Pod was rejected as the node is shutting down.";

    private static final Logger LOG = LoggerFactory.getLogger(GracefulNodeShutdown.class);

    /** After its grace a container is killed, and that takes a moment. */
    private static final Duration KILL = Duration.ofSeconds(5);

    private final Duration whole;
    private final Duration critical;
    private volatile boolean underWay;

    /** The node's pods, as far as its end needs them. */
    public interface Pods {
        List<Pod> active();

        /** @return completes when the pod has ended, and its last status is known */
        CompletableFuture<Void> terminate(String uid, Duration longestGrace);
    }

    /** @param critical the last part of the whole, which is for the pods that the others depend on */
    public GracefulNodeShutdown(Duration whole, Duration critical) {
        this.whole = whole;
        this.critical = critical;
    }

    public boolean isUnderWay() {
        return underWay;
    }

    /** To be asked when the agent is told to end. From a yes on, it is under way. */
    public boolean begins() {
        underWay = !whole.isZero() && SystemShutdownDetector.isStopping();
        return underWay;
    }

    public void end(Pods pods) {
        LOG.info("Machine is shutting down; its pods have {} s to terminate", whole.toSeconds());
        Map<Boolean, List<Pod>> byRank =
                pods.active().stream().collect(Collectors.partitioningBy(PodSpecs::isCritical));
        end(pods, byRank.get(false), whole.minus(critical));
        end(pods, byRank.get(true), critical);
    }

    private static void end(Pods pods, List<Pod> some, Duration grace) {
        CompletableFuture.allOf(some.stream()
                        .map(pod -> pods.terminate(pod.getMetadata().getUid(), grace))
                        .toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, grace.plus(KILL).toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
