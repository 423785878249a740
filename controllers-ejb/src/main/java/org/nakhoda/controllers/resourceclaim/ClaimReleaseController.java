package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import org.nakhoda.api.resource.ResourceClaimKind;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Takes claims to devices back from pods that are gone or over, and deletes those that were made for such a pod. Keys are
 * claims.
 */
public final class ClaimReleaseController implements Reconciler<ObjectName> {
    private final Lister<ResourceClaim> claims;
    private final Lister<Pod> pods;
    private final KubernetesClient client;

    private ClaimReleaseController(Lister<ResourceClaim> claims, Lister<Pod> pods, KubernetesClient client) {
        this.claims = claims;
        this.pods = pods;
        this.client = client;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<ResourceClaim> claims = context.informers().of(ResourceClaim.class);
        Informer<Pod> pods = context.informers().of(Pod.class);
        return context.runner(
                        "resource-claim-release",
                        new ClaimReleaseController(claims, pods, context.clientFor(ResourceClaimController.ACCOUNT)))
                .fedBy(KeySource.of(claims))
                .fedBy(KeySource.of(pods, PodResourceClaims::claims))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<ResourceClaim> found = claims.get(key);
        if (found.isEmpty()) {
            return Result.done();
        }
        ResourceClaim claim = found.get();
        ClaimReleasePlan release = ClaimReleasePlan.of(claim, user -> isNeeded(claim, user));
        try {
            carryOut(release, claim);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
        if (release.users().isEmpty() && isLeftBehind(claim)) {
            UidPreconditionDelete.plain().of(claim, client);
        }
        return Result.done();
    }

    /** Users other than pods are somebody else's business. */
    private boolean isNeeded(ResourceClaim claim, ResourceClaimConsumerReference user) {
        boolean pod = "pods".equals(user.getResource())
                && (user.getApiGroup() == null || user.getApiGroup().isEmpty());
        if (!pod) {
            return true;
        }
        String namespace = claim.getMetadata().getNamespace();
        // the scheduler may have reserved the claim for a pod that the cache does not know yet
        return pods.get(new ObjectName(namespace, user.getName()))
                .or(() -> SafeReferenceLookup.get(client.pods().inNamespace(namespace), user.getName()))
                .filter(it -> it.getMetadata().getUid().equals(user.getUid()) && !PodResourceClaims.isOver(it))
                .isPresent();
    }

    private void carryOut(ClaimReleasePlan release, ResourceClaim claim) {
        ResourceClaim current = claim;
        if (release.report()) {
            var status = new ResourceClaimBuilder(claim).editStatus().withReservedFor(release.users());
            current = client.resource((release.deallocate() ? status.withAllocation(null) : status)
                            .endStatus()
                            .build())
                    .updateStatus();
        }
        if (release.letGo()) {
            client.resource(new ResourceClaimBuilder(current)
                            .editMetadata()
                            .removeFromFinalizers(ResourceClaimKind.FINALIZER)
                            .endMetadata()
                            .build())
                    .update();
        }
    }

    /** Whether it was made for a pod that will not use it. If that pod is gone altogether, the claim goes as its dependent. */
    private boolean isLeftBehind(ResourceClaim claim) {
        return OwnerReferences.controllerOf(claim)
                .filter(owner -> owner.getKind().equals("Pod"))
                .filter(owner -> pods.get(new ObjectName(claim.getMetadata().getNamespace(), owner.getName()))
                        .filter(pod ->
                                !pod.getMetadata().getUid().equals(owner.getUid()) || PodResourceClaims.isOver(pod))
                        .isPresent())
                .isPresent();
    }
}
