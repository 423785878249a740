package org.nakhoda.node.topology;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.nakhoda.node.equipment.Ledger;

/** A supply whose shares stand in a ledger, by the uids of their pods, until those end. */
public abstract class RecordedSupply<S extends Share> implements Supply {
    protected final Ledger<S> held;

    protected RecordedSupply(Path file, Class<S> type) throws IOException {
        held = new Ledger<>(file, type);
    }

    protected final List<S> heldBy(String uid, String container) {
        return held.of(uid).stream()
                .filter(one -> one.demand().isFor(container))
                .toList();
    }

    /** What {@link #lacking} is for a resource of which only the containers of Guaranteed pods get a share. */
    protected final List<Demand> lackingIfGuaranteed(Pod pod, Container container, String resource, long amount) {
        return amount > 0
                        && Demand.isGuaranteed(pod)
                        && heldBy(pod.getMetadata().getUid(), container.getName())
                                .isEmpty()
                ? List.of(Demand.of(pod, container, resource, amount))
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
