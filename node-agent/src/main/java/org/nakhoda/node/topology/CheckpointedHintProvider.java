package org.nakhoda.node.topology;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.nakhoda.node.resourcemanager.AllocationCheckpoint;

/** A {@link HintProvider} that keeps its allocations in a checkpoint, by pod UID, until the pods end. */
public abstract class CheckpointedHintProvider<S extends ContainerAllocation> implements HintProvider {
    protected final AllocationCheckpoint<S> held;

    protected CheckpointedHintProvider(Path file, Class<S> type) throws IOException {
        held = new AllocationCheckpoint<>(file, type);
    }

    protected final List<S> heldBy(String uid, String container) {
        return held.of(uid).stream()
                .filter(one -> one.demand().isFor(container))
                .toList();
    }

    /** What {@link #lacking} is for a resource of which only the containers of Guaranteed pods get a share. */
    protected final List<ExclusiveResourceRequest> lackingIfGuaranteed(
            Pod pod, Container container, String resource, long amount) {
        return amount > 0
                        && ExclusiveResourceRequest.isGuaranteed(pod)
                        && heldBy(pod.getMetadata().getUid(), container.getName())
                                .isEmpty()
                ? List.of(ExclusiveResourceRequest.of(pod, container, resource, amount))
                : List.of();
    }

    @Override
    public final void release(String uid) {
        held.remove(uid);
    }

    @Override
    public final void keepOnly(Set<String> uids) {
        held.keepOnly(uids);
    }
}
