package org.nakhoda.controllers.disruption;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.PodStatusAccessors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes back from pods that they are about to be disrupted, if nobody has deleted them: when they fail later, it is their own
 * failure.
 */
public final class StaleDisruptionConditionController implements Reconciler<ObjectName> {
    private static final String TARGET = "DisruptionTarget";

    /** After so long nobody is about to delete the pod any more. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Lister<Pod> pods;
    private final KubernetesClient client;
    private final InstantSource clock;

    StaleDisruptionConditionController(Lister<Pod> pods, KubernetesClient client, InstantSource clock) {
        this.pods = pods;
        this.client = client;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var pods = context.informers().of(Pod.class);
        return context.runner(
                        "spared-pods",
                        new StaleDisruptionConditionController(
                                pods, context.clientFor("disruption-controller"), context.clock()))
                .fedBy(KeySource.of(pods, pod -> Stream.of(pod)
                        .filter(any -> since(any).isPresent())
                        .map(ObjectName::of)))
                .build();
    }

    /** Since when a pod is to be disrupted that nobody has deleted. A node that ends a pod takes as long as it needs. */
    private static Optional<Instant> since(Pod pod) {
        return OwnerReferences.isTerminating(pod) || PodStatusAccessors.isFinished(pod)
                ? Optional.empty()
                : PodStatusAccessors.condition(pod, TARGET)
                        .filter(condition -> ConditionAccessor.TRUE.equals(condition.getStatus()))
                        .filter(condition -> !"TerminationByKubelet".equals(condition.getReason()))
                        .map(PodCondition::getLastTransitionTime)
                        .map(time -> Timestamps.parse(time).orElse(Instant.EPOCH));
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Pod> pod = pods.get(key);
        Optional<Instant> since = pod.flatMap(StaleDisruptionConditionController::since);
        if (since.isEmpty()) {
            return Result.done();
        }
        Instant now = clock.instant();
        Instant due = since.get().plus(TIMEOUT);
        if (due.isAfter(now)) {
            return Result.after(Duration.between(now, due));
        }
        spare(pod.get(), now);
        return Result.done();
    }

    private void spare(Pod pod, Instant now) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", pod.getMetadata().getUid());
        patch.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", TARGET)
                .put("status", ConditionAccessor.FALSE)
                .put("lastTransitionTime", Timestamps.time(now))
                .putNull("reason")
                .putNull("message");
        client.resource(pod).subresource("status").patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString());
    }
}
