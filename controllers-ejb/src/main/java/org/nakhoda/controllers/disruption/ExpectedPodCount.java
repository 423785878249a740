package org.nakhoda.controllers.disruption;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.scale.ScaleClient;
import tools.jackson.databind.JsonNode;

/** How many pods the objects want that control some pods. */
final class ExpectedPodCount {
    private final Lister<Deployment> deployments;
    private final Lister<ReplicaSet> replicaSets;
    private final ScaleClient scales;

    ExpectedPodCount(Lister<Deployment> deployments, Lister<ReplicaSet> replicaSets, ScaleClient scales) {
        this.deployments = deployments;
        this.replicaSets = replicaSets;
        this.scales = scales;
    }

    /** Pods of which nobody knows how many there are to be. */
    static final class UnknownCountException extends Exception {
        private static final long serialVersionUID = 1L;

        private UnknownCountException(String message) {
            super(message);
        }
    }

    /** Pods without a controller are not in it. */
    int of(List<Pod> pods) throws UnknownCountException {
        Map<String, Integer> byOwner = new HashMap<>();
        for (Pod pod : pods) {
            Optional<OwnerReference> owner = OwnerReferences.controllerOf(pod);
            if (owner.isPresent() && !byOwner.containsKey(owner.get().getUid())) {
                wanted(pod, owner.get(), byOwner);
            }
        }
        return byOwner.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** A Deployment speaks for its ReplicaSets, which change in number while it is updated. */
    private void wanted(Pod pod, OwnerReference owner, Map<String, Integer> byOwner) throws UnknownCountException {
        String namespace = pod.getMetadata().getNamespace();
        Optional<Deployment> deployment = "ReplicaSet".equals(owner.getKind())
                ? replicaSets
                        .get(new ObjectName(namespace, owner.getName()))
                        .filter(set -> owner.getUid().equals(set.getMetadata().getUid()))
                        .flatMap(OwnerReferences::controllerOf)
                        .filter(above -> "Deployment".equals(above.getKind()))
                        .flatMap(above -> deployments
                                .get(new ObjectName(namespace, above.getName()))
                                .filter(found -> above.getUid()
                                        .equals(found.getMetadata().getUid())))
                : Optional.empty();
        if (deployment.isPresent()) {
            Integer replicas = deployment.get().getSpec().getReplicas();
            byOwner.put(owner.getUid(), 0);
            byOwner.put(deployment.get().getMetadata().getUid(), replicas == null ? 1 : replicas);
            return;
        }
        byOwner.put(
                owner.getUid(),
                byScale(pod, owner).path("spec").path("replicas").asInt(0));
    }

    private JsonNode byScale(Pod pod, OwnerReference owner) throws UnknownCountException {
        try {
            Optional<JsonNode> scale = scales.of(
                    owner.getApiVersion(), owner.getKind(), pod.getMetadata().getNamespace(), owner.getName());
            if (scale.isEmpty() && !scales.areServed(owner.getApiVersion(), owner.getKind())) {
                throw new UnknownCountException(scales.resource(owner.getApiVersion(), owner.getKind())
                        + " does not implement the scale subresource");
            }
            return scale.filter(found -> owner.getUid()
                            .equals(found.path("metadata").path("uid").asString("")))
                    .orElseThrow(() -> new UnknownCountException("found no controllers for pod \""
                            + pod.getMetadata().getName() + "\""));
        } catch (KubernetesClientException e) {
            throw new UnknownCountException(PodControl.reason(e));
        }
    }
}
