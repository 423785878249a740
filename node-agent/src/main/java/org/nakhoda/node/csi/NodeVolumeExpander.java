package org.nakhoda.node.csi;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.node.csi.grpc.Ability;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.volume.BoundClaim;
import org.nakhoda.node.volume.VolumeException;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The node's step of a volume expansion. The driver's resizer has made the PersistentVolume larger, and has said in the claim's status that
 * the node is next; when the file system has grown, the claim gets its new capacity.
 */
final class NodeVolumeExpander {
    private static final String STORAGE = "storage";
    private static final String IN_PROGRESS = "NodeResizeInProgress";
    private static final String INFEASIBLE = "NodeResizeInfeasible";
    private static final String PENDING = "FileSystemResizePending";
    private static final String ERROR = "NodeResizeError";
    private static final String NOT_REQUIRED = "volume.kubernetes.io/node-expansion-not-required";
    private static final Set<String> CONDITIONS = Set.of("Resizing", PENDING, "ControllerResizeError", ERROR);

    private final KubernetesClient client;
    private final PodEvents events;
    private final VolumePublicationStore publications;
    private final InstantSource clock;

    enum ExpansionNeed {
        NONE,
        /** The claim waits for a node. */
        FOR_CLAIM,
        /** Another node has answered the claim, but each that has the volume mounted must follow. */
        FOR_NODE
    }

    NodeVolumeExpander(
            KubernetesClient client, PodEvents events, VolumePublicationStore publications, InstantSource clock) {
        this.client = client;
        this.events = events;
        this.publications = publications;
        this.clock = clock;
    }

    /** @param known the size that the volume had when this node last looked; 0 if it has not */
    static ExpansionNeed need(BoundClaim bound, long known) {
        PersistentVolumeClaimStatus status = bound.claim().getStatus();
        if (status == null) {
            return ExpansionNeed.NONE;
        }
        long size = size(bound);
        if (size > ResourceQuantities.of(status.getCapacity()).get(STORAGE).value()) {
            String state = state(bound.claim());
            // resizers of before 1.32 set the condition alone
            boolean turn = state.isEmpty()
                    ? conditions(bound.claim()).anyMatch(condition -> PENDING.equals(condition.getType()))
                    : state.equals("NodeResizePending") || state.equals(IN_PROGRESS);
            return turn ? ExpansionNeed.FOR_CLAIM : ExpansionNeed.NONE;
        }
        Map<String, String> annotations = bound.claim().getMetadata().getAnnotations();
        boolean follows = known > 0
                && size > known
                && bound.volume().getSpec().getAccessModes().contains("ReadWriteMany")
                && (annotations == null || !annotations.containsKey(NOT_REQUIRED));
        return follows ? ExpansionNeed.FOR_NODE : ExpansionNeed.NONE;
    }

    /** @return false if it has failed, of which the pod is told */
    boolean carryOut(CsiRequestFactory requests, VolumePublication publication, CsiNodeClient driver)
            throws IOException {
        Optional<BoundClaim> bound = requests.order().bound();
        if (bound.isEmpty() || publication.subject().readOnly()) {
            return true;
        }
        ExpansionNeed need = need(bound.get(), publication.bytes());
        if (need == ExpansionNeed.NONE
                || (need == ExpansionNeed.FOR_NODE && !requests.abilities().contains(Ability.EXPAND_VOLUME))) {
            if (publication.bytes() == 0 && bound.get().claim().getStatus() != null) {
                publications.put(publication.grownTo(
                        ResourceQuantities.of(bound.get().claim().getStatus().getCapacity())
                                .get(STORAGE)
                                .value()));
            }
            return true;
        }
        Pod pod = requests.order().pod();
        String named = "volume \"" + publication.subject().name() + "\"";
        try {
            if (need == ExpansionNeed.FOR_CLAIM) {
                growForClaim(bound.get(), requests, publication, driver);
            } else {
                driver.expand(requests.expand(publication, size(bound.get())));
            }
        } catch (CsiDriverException | VolumeException | KubernetesClientException e) {
            events.warning(
                    pod, "", "VolumeResizeFailed", "NodeExpandVolume failed for " + named + " : " + e.getMessage());
            return false;
        }
        publications.put(publication.grownTo(size(bound.get())));
        events.normal(pod, "", "FileSystemResizeSuccessful", "MountVolume.NodeExpandVolume succeeded for " + named);
        return true;
    }

    private void growForClaim(
            BoundClaim bound, CsiRequestFactory requests, VolumePublication publication, CsiNodeClient driver)
            throws CsiDriverException, VolumeException {
        PersistentVolumeClaim claim = state(bound.claim()).equals("NodeResizePending")
                ? write(bound.claim(), status -> status.putObject("allocatedResourceStatuses")
                        .put(STORAGE, IN_PROGRESS))
                : bound.claim();
        try {
            driver.expand(requests.expand(publication, size(bound)));
        } catch (CsiDriverException e) {
            if (e.isFinal()) {
                write(claim, status -> {
                    keepConditions(claim, status, type -> !type.equals(ERROR))
                            .addObject()
                            .put("type", ERROR)
                            .put("status", "True")
                            .put("lastTransitionTime", Timestamps.time(clock.instant()))
                            .put("message", "failed to expand pvc with " + e.getMessage());
                    if (e.isInfeasible()) {
                        status.putObject("allocatedResourceStatuses").put(STORAGE, INFEASIBLE);
                    }
                });
            }
            throw e;
        }
        write(claim, status -> {
            status.putObject("capacity")
                    .put(
                            STORAGE,
                            bound.volume().getSpec().getCapacity().get(STORAGE).toString());
            status.putObject("allocatedResourceStatuses").putNull(STORAGE);
            keepConditions(claim, status, type -> !CONDITIONS.contains(type));
        });
    }

    private PersistentVolumeClaim write(PersistentVolumeClaim claim, Consumer<ObjectNode> status) {
        return MergePatch.of(claim)
                .ifUnchanged()
                .set(body -> status.accept(body.putObject("status")))
                .send(client, "status");
    }

    private ArrayNode keepConditions(PersistentVolumeClaim claim, ObjectNode status, Predicate<String> types) {
        ArrayNode kept = status.putArray("conditions");
        conditions(claim)
                .filter(condition -> types.test(condition.getType()))
                .forEach(condition ->
                        kept.add(Json.parse(client.getKubernetesSerialization().asJson(condition))));
        return kept;
    }

    private static long size(BoundClaim bound) {
        return ResourceQuantities.of(bound.volume().getSpec().getCapacity())
                .get(STORAGE)
                .value();
    }

    private static String state(PersistentVolumeClaim claim) {
        Map<String, String> states = claim.getStatus().getAllocatedResourceStatuses();
        return states == null ? "" : states.getOrDefault(STORAGE, "");
    }

    private static Stream<PersistentVolumeClaimCondition> conditions(PersistentVolumeClaim claim) {
        return Stream.ofNullable(claim.getStatus().getConditions()).flatMap(List::stream);
    }
}
