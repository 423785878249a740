package org.nakhoda.controllers.protection;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.List;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Keeps the condition {@code Unused} of bound claims. Its transition time tells since when no pod has needed the claim. */
public final class UnusedClaimController implements Reconciler<ObjectName> {
    private static final String UNUSED = "Unused";
    private static final ConditionAccessor<PersistentVolumeClaimCondition> CONDITIONS = new ConditionAccessor<>(
            PersistentVolumeClaimCondition::getType,
            PersistentVolumeClaimCondition::getStatus,
            PersistentVolumeClaimCondition::getLastTransitionTime,
            (condition, time) -> new PersistentVolumeClaimConditionBuilder(condition)
                    .withLastTransitionTime(time)
                    .build());

    private final Lister<PersistentVolumeClaim> claims;
    private final Lister<Pod> pods;
    private final KubernetesClient client;
    private final InstantSource clock;

    private UnusedClaimController(
            Lister<PersistentVolumeClaim> claims, Lister<Pod> pods, KubernetesClient client, InstantSource clock) {
        this.claims = claims;
        this.pods = pods;
        this.client = client;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<PersistentVolumeClaim> claims = context.informers().of(PersistentVolumeClaim.class);
        Informer<Pod> pods = context.informers().of(Pod.class);
        pods.index(PodVolumeClaims.INDEX, PodVolumeClaims::indexValues);
        return context.runner(
                        "pvc-unused",
                        new UnusedClaimController(
                                claims, pods, context.clientFor("pvc-protection-controller"), context.clock()))
                .fedBy(KeySource.of(claims))
                .fedBy(KeySource.of(
                        pods, pod -> PodVolumeClaims.of(pod).stream().map(PodVolumeClaims.Use::claim)))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        PersistentVolumeClaim claim = claims.get(key).orElse(null);
        if (claim == null
                || OwnerReferences.isTerminating(claim)
                || claim.getStatus() == null
                || !"Bound".equals(claim.getStatus().getPhase())) {
            return Result.done();
        }
        boolean used =
                pods.indexed(PodVolumeClaims.INDEX, key.toString()).stream().anyMatch(pod -> needs(pod, claim));
        String status = used ? ConditionAccessor.FALSE : ConditionAccessor.TRUE;
        List<PersistentVolumeClaimCondition> conditions = claim.getStatus().getConditions();
        if (!CONDITIONS.is(conditions, UNUSED, status)) {
            PersistentVolumeClaimCondition condition = new PersistentVolumeClaimConditionBuilder()
                    .withType(UNUSED)
                    .withStatus(status)
                    .withReason(used ? "PodUsingPVC" : "NoPodsUsingPVC")
                    .withMessage(used ? "A pod refers to this claim." : "No pod refers to this claim.")
                    .withLastTransitionTime(Timestamps.time(clock.instant()))
                    .build();
            client.resource(new PersistentVolumeClaimBuilder(claim)
                            .editStatus()
                            .withConditions(CONDITIONS.with(conditions, condition))
                            .endStatus()
                            .build())
                    .updateStatus();
        }
        return Result.done();
    }

    private static boolean needs(Pod pod, PersistentVolumeClaim claim) {
        return !PodStatusAccessors.isFinished(pod)
                && PodVolumeClaims.of(pod).stream()
                        .anyMatch(use -> use.claim().equals(ObjectName.of(claim))
                                && (!use.ephemeral() || OwnerReferences.isControlledBy(claim, pod)));
    }
}
