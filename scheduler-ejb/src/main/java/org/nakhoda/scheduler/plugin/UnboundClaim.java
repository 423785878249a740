package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.client.volume.VolumeMatcher;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodSelector;

/**
 * A claim that waits for its first consumer.
 *
 * @param promised what was chosen for it when another of its pods got a node
 * @param capacities what is left for its class; empty if the driver does not tell
 */
record UnboundClaim(
        PersistentVolumeClaim claim,
        StorageClass storageClass,
        Optional<ClaimBindingChoice> promised,
        Optional<List<CSIStorageCapacity>> capacities) {
    private static final String NOBODY = "kubernetes.io/no-provisioner";

    static UnboundClaim of(
            PersistentVolumeClaim claim,
            StorageClass storageClass,
            StorageLister storage,
            List<ClaimBindingChoice> promised) {
        return new UnboundClaim(
                claim,
                storageClass,
                promised.stream()
                        .filter(choice -> ObjectName.of(choice.claim()).equals(ObjectName.of(claim)))
                        .findFirst(),
                storage.driver(storageClass.getProvisioner())
                        .filter(driver -> Boolean.TRUE.equals(driver.getSpec().getStorageCapacity()))
                        .map(driver ->
                                storage.capacities(storageClass.getMetadata().getName())));
    }

    Quantity size() {
        var resources = claim.getSpec().getResources();
        return resources == null
                ? Quantity.ZERO
                : ResourceQuantities.of(resources.getRequests()).get("storage");
    }

    Optional<ClaimBindingChoice> choose(NodeInfo node, List<PersistentVolume> volumes) {
        Predicate<PersistentVolume> reached = volume -> VolumeMatcher.isReachable(volume, node.name(), node.labels());
        if (promised.isPresent()) {
            return promised.filter(choice ->
                    choice.volume().map(reached::test).orElse(choice.node().equals(node.name())));
        }
        String selected = VolumeAnnotations.of(claim, VolumeAnnotations.SELECTED_NODE);
        if (!selected.isEmpty() && !selected.equals(node.name())) {
            // a volume may be on its way there
            return Optional.empty();
        }
        Optional<PersistentVolume> reserved = VolumeMatcher.reserved(claim, volumes);
        Optional<PersistentVolume> volume =
                reserved.isPresent() || !selected.isEmpty() ? reserved : VolumeMatcher.free(claim, volumes, reached);
        boolean served = volume.map(reached::test).orElseGet(() -> isMade(node) && hasRoom(node));
        return served ? Optional.of(new ClaimBindingChoice(claim, node.name(), volume)) : Optional.empty();
    }

    /** Whether a volume would be made on the node, if only there were room. */
    boolean lacksRoom(NodeInfo node) {
        return isMade(node) && !hasRoom(node);
    }

    private boolean isMade(NodeInfo node) {
        if (node.facts().stockKubelet()
                && DirectoryVolumeConventions.PROVISIONER.equals(storageClass.getProvisioner())) {
            return false;
        }
        var topologies = storageClass.getAllowedTopologies();
        return !NOBODY.equals(storageClass.getProvisioner())
                && (topologies.isEmpty()
                        || topologies.stream().anyMatch(term -> term.getMatchLabelExpressions().stream()
                                .allMatch(expression -> expression
                                        .getValues()
                                        .contains(node.labels().get(expression.getKey())))));
    }

    private boolean hasRoom(NodeInfo node) {
        return capacities.isEmpty() || room(node).isPresent();
    }

    /** The driver's first capacity on the node that the claim fits into. */
    Optional<CSIStorageCapacity> room(NodeInfo node) {
        return capacities.stream()
                .flatMap(List::stream)
                .filter(capacity -> {
                    var most = capacity.getMaximumVolumeSize() != null
                            ? capacity.getMaximumVolumeSize()
                            : capacity.getCapacity();
                    return most != null
                            && PodSelector.selector(capacity.getNodeTopology()).matches(node.labels())
                            && ResourceQuantities.of(most).compareTo(size()) >= 0;
                })
                .findFirst();
    }
}
