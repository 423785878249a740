package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;

/**
 * The condition that a pod gets before it is deleted. All of it is patches: the node's agent writes the same status, and the controllers
 * that remove pods may do no more.
 */
public final class DisruptionCondition {
    private static final String TARGET = "DisruptionTarget";

    private DisruptionCondition() {}

    /** The condition that says of a pod that its end is not its own fault: a Job need not count it as a failure. */
    public static PodCondition condition(String reason, String message, Instant now) {
        return new PodConditionBuilder()
                .withType(TARGET)
                .withStatus(ConditionAccessor.TRUE)
                .withReason(reason)
                .withMessage(message)
                .withLastTransitionTime(Timestamps.time(now))
                .build();
    }

    /** Puts the condition on a pod that does not have it. */
    public static void mark(Pod pod, PodCondition condition, KubernetesClient client) {
        if (PodStatusAccessors.condition(pod, TARGET)
                .filter(present -> ConditionAccessor.TRUE.equals(present.getStatus()))
                .isEmpty()) {
            write(pod, null, List.of(condition), client);
        }
    }

    /**
     * Says that a pod has ended, where nobody else can: it has no node, or the node is gone.
     *
     * @param conditions to go with it
     */
    public static void fail(Pod pod, List<PodCondition> conditions, KubernetesClient client) {
        if (!PodStatusAccessors.isFinished(pod)) {
            write(pod, "Failed", conditions, client);
        }
    }

    private static void write(Pod pod, String phase, List<PodCondition> conditions, KubernetesClient client) {
        Pod patch = new PodBuilder()
                .withNewMetadata()
                .withUid(pod.getMetadata().getUid())
                .endMetadata()
                .withNewStatus()
                .withPhase(phase)
                .withConditions(conditions)
                .endStatus()
                .build();
        try {
            client.resource(pod)
                    .subresource("status")
                    .patch(
                            PatchContext.of(PatchType.STRATEGIC_MERGE),
                            client.getKubernetesSerialization().asJson(patch));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }
}
