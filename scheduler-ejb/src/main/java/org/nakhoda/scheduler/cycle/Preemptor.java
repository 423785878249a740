package org.nakhoda.scheduler.cycle;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import org.nakhoda.scheduler.framework.PostFilterResult;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** Carries out the {@link PostFilterResult}s. Each returns when it is done, and throws if it could not be. */
public interface Preemptor {
    void preempt(PodInfo victim, PodInfo by, String node);

    void deallocate(ResourceClaim claim);
}
