package org.nakhoda.scheduler.framework;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.List;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** What can be done for a pod that fits nowhere. */
public sealed interface WayOut {
    /**
     * @param why ends the pod's message; may be empty
     * @param keepsNomination whether room that was promised to the pod stays so
     */
    record None(String why, boolean keepsNomination) implements WayOut {}

    /**
     * @param victims the most important first
     * @param violations how many of them a disruption budget protects
     */
    record Preemption(String node, List<PodInfo> victims, int violations) implements WayOut {}

    /** Devices that are of no use where they are go back. */
    record Deallocation(ResourceClaim claim) implements WayOut {}
}
