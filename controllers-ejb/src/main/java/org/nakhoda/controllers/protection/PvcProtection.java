package org.nakhoda.controllers.protection;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.controllers.context.ControllerContext;

/** A claim stays while a pod that has a node names it. Pods without a node cannot come to use a claim that is to go. */
public final class PvcProtection {
    private static final String FINALIZER = "kubernetes.io/pvc-protection";
    private static final Function<byte[], Pod> POD_READER = ClientSerialization.reader(Pod.class);

    private PvcProtection() {}

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<PersistentVolumeClaim> claims = context.informers().of(PersistentVolumeClaim.class);
        Informer<Pod> pods = context.informers().of(Pod.class);
        pods.index(PodVolumeClaims.INDEX, PodVolumeClaims::indexValues);
        KubernetesClient client = context.clientFor("pvc-protection-controller");
        return context.runner(
                        "pvc-protection",
                        new ProtectionFinalizerController<>(
                                FINALIZER, claims, claim -> used(claim, pods, client), client))
                .fedBy(KeySource.of(claims))
                .fedBy(KeySource.of(pods, pod -> keys(pod).stream()))
                .build();
    }

    /** The cache says yes soonest; a no has to be the API's own, for a pod may have come since. */
    private static boolean used(PersistentVolumeClaim claim, Informer<Pod> pods, KubernetesClient client) {
        ObjectName key = ObjectName.of(claim);
        return pods.indexed(PodVolumeClaims.INDEX, key.toString()).stream().anyMatch(pod -> uses(pod, claim))
                || usedByStoredPod(claim, client);
    }

    private static boolean usedByStoredPod(PersistentVolumeClaim claim, KubernetesClient client) {
        AtomicBoolean used = new AtomicBoolean();
        new UntypedObjectClient(client)
                .each(ObjectPath.collection("v1", "pods", claim.getMetadata().getNamespace()), pod -> {
                    if (!used.get() && pod.path("spec").has("volumes")) {
                        used.set(uses(POD_READER.apply(Json.bytes(pod)), claim));
                    }
                });
        return used.get();
    }

    /** A pod that is shut down and waits for its own claims to go does not hold them: neither would ever go. */
    static boolean uses(Pod pod, PersistentVolumeClaim claim) {
        ObjectName key = ObjectName.of(claim);
        return hasNode(pod)
                && PodVolumeClaims.of(pod).stream()
                        .filter(use -> use.claim().equals(key))
                        .anyMatch(use ->
                                !use.ephemeral() || !isShutDown(pod) && OwnerReferences.isControlledBy(claim, pod));
    }

    private static boolean isShutDown(Pod pod) {
        Long grace = pod.getMetadata().getDeletionGracePeriodSeconds();
        return OwnerReferences.isTerminating(pod) && grace != null && grace == 0;
    }

    private static boolean hasNode(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return node != null && !node.isEmpty();
    }

    private static List<ObjectName> keys(Pod pod) {
        return PodVolumeClaims.of(pod).stream().map(PodVolumeClaims.Use::claim).toList();
    }
}
