package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import java.util.List;
import java.util.function.Predicate;
import org.nakhoda.api.resource.ResourceClaimKind;
import org.nakhoda.client.meta.OwnerReferences;

/**
 * What becomes of a claim when some of its users are gone. Devices go back as the last user leaves, so that the next one may
 * get others on another node; a claim that was allocated and never used keeps them until it is deleted.
 *
 * @param users who keep their reservation
 * @param report whether the claim's status has to change
 * @param deallocate whether its devices go back
 * @param letGo whether nothing holds the claim any more: its finalizer is to fall
 */
record ClaimReleasePlan(List<ResourceClaimConsumerReference> users, boolean report, boolean deallocate, boolean letGo) {
    /** @param needed whether a user still needs the claim */
    static ClaimReleasePlan of(ResourceClaim claim, Predicate<ResourceClaimConsumerReference> needed) {
        List<ResourceClaimConsumerReference> before =
                claim.getStatus() == null ? List.of() : claim.getStatus().getReservedFor();
        boolean allocated = claim.getStatus() != null && claim.getStatus().getAllocation() != null;
        List<ResourceClaimConsumerReference> users =
                before.stream().filter(needed).toList();
        boolean left = users.size() < before.size();
        boolean held = claim.getMetadata().getFinalizers().contains(ResourceClaimKind.FINALIZER);
        boolean over = users.isEmpty() && held && (left || OwnerReferences.isTerminating(claim));
        return new ClaimReleasePlan(users, left || over && allocated, over && allocated, over);
    }
}
