package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimConditionBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.ResourceQuantities;

/**
 * What is to be done for a claim that asks for more than it has.
 *
 * <p>A size that was begun is finished first, whatever the claim asks for meanwhile: {@code status.allocatedResources} has it.
 */
sealed interface ExpansionPlan {
    ExpansionPlan NONE = new None();
    ExpansionPlan LEAVE = new AwaitExternalResizer();

    /** The claim has what it asks for, or no volume that could grow. */
    record None() implements ExpansionPlan {}

    /** Whoever made the volume lets it grow, and has not begun. */
    record AwaitExternalResizer() implements ExpansionPlan {}

    /** @param size what the volume has when this is done */
    record Expand(Quantity size) implements ExpansionPlan {}

    String STORAGE = "storage";
    String IN_PROGRESS = "ControllerResizeInProgress";
    String RESIZING = "Resizing";

    /** The conditions that tell of one expansion, and end with it. */
    Set<String> CONDITIONS = Set.of(RESIZING, "FileSystemResizePending", "ControllerResizeError", "NodeResizeError");

    /** Whether the claim asks for more than it has. Most do not, and their volumes need not be looked at. */
    static boolean isWanted(PersistentVolumeClaim claim) {
        PersistentVolumeClaimStatus status = claim.getStatus();
        return status != null
                && "Bound".equals(status.getPhase())
                && ResourceQuantities.of(claim.getSpec().getResources().getRequests())
                                .get(STORAGE)
                                .compareTo(ResourceQuantities.of(status.getCapacity())
                                        .get(STORAGE))
                        > 0;
    }

    static ExpansionPlan of(PersistentVolumeClaim claim, PersistentVolume volume) {
        ObjectReference owner = volume.getSpec().getClaimRef();
        if (!isWanted(claim) || owner == null || !claim.getMetadata().getUid().equals(owner.getUid())) {
            return NONE;
        }
        PersistentVolumeClaimStatus status = claim.getStatus();
        String state = orEmpty(status.getAllocatedResourceStatuses()).get(STORAGE);
        if (!DirectoryProvisioner.made(volume)) {
            boolean begun =
                    state != null || conditions(status).anyMatch(condition -> CONDITIONS.contains(condition.getType()));
            return begun ? NONE : LEAVE;
        }
        Quantity begun = IN_PROGRESS.equals(state)
                ? orEmpty(status.getAllocatedResources()).get(STORAGE)
                : null;
        Quantity requested = claim.getSpec().getResources().getRequests().get(STORAGE);
        return new Expand(larger(
                begun == null ? requested : begun,
                volume.getSpec().getCapacity().get(STORAGE)));
    }

    static PersistentVolumeClaimStatus begun(PersistentVolumeClaimStatus before, Quantity size, Instant now) {
        Stream<PersistentVolumeClaimCondition> resizing = Stream.concat(
                        conditions(before).filter(condition -> RESIZING.equals(condition.getType())),
                        Stream.of(new PersistentVolumeClaimConditionBuilder()
                                .withType(RESIZING)
                                .withStatus("True")
                                .withLastTransitionTime(Timestamps.time(now))
                                .build()))
                .limit(1);
        return new PersistentVolumeClaimStatusBuilder(before)
                .withConditions(Stream.concat(others(before), resizing).toList())
                .withAllocatedResources(with(before.getAllocatedResources(), size))
                .withAllocatedResourceStatuses(with(before.getAllocatedResourceStatuses(), IN_PROGRESS))
                .build();
    }

    static PersistentVolumeClaimStatus finished(PersistentVolumeClaimStatus before, Quantity size) {
        Map<String, String> states = new HashMap<>(orEmpty(before.getAllocatedResourceStatuses()));
        states.remove(STORAGE);
        return new PersistentVolumeClaimStatusBuilder(before)
                .withConditions(others(before).toList())
                .withCapacity(with(before.getCapacity(), size))
                .withAllocatedResourceStatuses(states)
                .build();
    }

    private static Quantity larger(Quantity one, Quantity other) {
        return ResourceQuantities.of(one).compareTo(ResourceQuantities.of(other)) >= 0 ? one : other;
    }

    private static Stream<PersistentVolumeClaimCondition> others(PersistentVolumeClaimStatus status) {
        return conditions(status).filter(condition -> !CONDITIONS.contains(condition.getType()));
    }

    private static Stream<PersistentVolumeClaimCondition> conditions(PersistentVolumeClaimStatus status) {
        List<PersistentVolumeClaimCondition> conditions = status.getConditions();
        return conditions == null ? Stream.empty() : conditions.stream();
    }

    private static <T> Map<String, T> with(Map<String, T> before, T storage) {
        Map<String, T> after = new HashMap<>(orEmpty(before));
        after.put(STORAGE, storage);
        return after;
    }

    private static <T> Map<String, T> orEmpty(Map<String, T> map) {
        return map == null ? Map.of() : map;
    }
}
