package org.nakhoda.scheduler.framework;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.List;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** What can be done for a pod that fits nowhere. */
public sealed interface PostFilterResult {
    /**
     * @param why ends the pod's message; may be empty
     * @param keepsNomination whether room that was promised to the pod stays so
     */
    record None(String why, boolean keepsNomination) implements PostFilterResult {}

    /**
     * @param victims the most important first
     * @param violations how many of them a disruption budget protects
     */
    record Preemption(String node, List<PodInfo> victims, int violations) implements PostFilterResult {}

    /** Devices that are of no use where they are go back. */
    record Deallocation(ResourceClaim claim) implements PostFilterResult {}
}
