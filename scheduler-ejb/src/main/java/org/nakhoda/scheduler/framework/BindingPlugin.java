package org.nakhoda.scheduler.framework;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;

/**
 * Reserve, PreBind and Bind: what happens after a node was chosen, in this order. When one fails, by an exception, the pod goes back
 * to the queue.
 */
public interface BindingPlugin extends Plugin {
    /** Sets aside, in memory only, what the next decision must not give to another pod. On the thread that decides. */
    default void reserve(PodInfo pod, NodeInfo node) {}

    /** The pod is bound, or will not be. */
    default void release(PodInfo pod) {}

    /**
     * Makes ready what the pod needs on the node, while the pod's room there is kept. Takes its time without holding a thread.
     *
     * @return completes when the pod may be bound, and exceptionally if it cannot be
     */
    default CompletionStage<Void> preBind(PodInfo pod, String node) {
        return CompletableFuture.completedStage(null);
    }

    /** @return whether this plugin has bound the pod; the first that does ends the phase */
    default boolean bind(PodInfo pod, String node) {
        return false;
    }

    /** Completes when all have, or with the first that fails: the others may take minutes. */
    static CompletableFuture<Void> all(List<CompletableFuture<Void>> preparations) {
        CompletableFuture<Void> all = CompletableFuture.allOf(preparations.toArray(CompletableFuture<?>[]::new));
        preparations.forEach(one -> one.exceptionally(fault -> {
            all.completeExceptionally(fault);
            return null;
        }));
        return all;
    }
}
