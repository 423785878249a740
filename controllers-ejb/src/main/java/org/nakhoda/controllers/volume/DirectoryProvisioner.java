package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirementBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.StorageClasses;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.client.volume.VolumeMatcher;

/**
 * The built-in provisioner: a volume is a directory on the node of its first consumer. All access modes are granted, for all
 * pods that use the volume come to that node; the size is not enforced.
 */
final class DirectoryProvisioner {
    static final String PROVISIONER = DirectoryVolumeConventions.PROVISIONER;

    /** Keeps the volume's object until the node has removed the directory. */
    static final String FINALIZER = "nakhoda.org/node-directory";

    private static final String HOST = "kubernetes.io/hostname";

    private DirectoryProvisioner() {}

    /** Why no directory can serve the claim; empty if one can. */
    static Optional<String> refusal(PersistentVolumeClaim claim, StorageClass storageClass) {
        if (!StorageClasses.waitsForConsumer(storageClass)) {
            return Optional.of("class " + storageClass.getMetadata().getName()
                    + " needs volumeBindingMode WaitForFirstConsumer: a directory must be on the node of its pods");
        }
        if ("Block".equals(claim.getSpec().getVolumeMode())) {
            return Optional.of("a directory cannot be a volume of volumeMode Block");
        }
        if (claim.getSpec().getDataSource() != null || claim.getSpec().getDataSourceRef() != null) {
            return Optional.of("a directory volume cannot be populated from the claim's data source");
        }
        return claim.getSpec().getSelector() == null
                ? Optional.empty()
                : Optional.of("a provisioned directory volume has no labels to match the claim's selector");
    }

    /** The same claim has the same volume at any time, so that making it can be repeated. */
    static PersistentVolume volume(PersistentVolumeClaim claim, StorageClass storageClass, Node node) {
        String uid = claim.getMetadata().getUid();
        String policy = storageClass.getReclaimPolicy();
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(DirectoryVolumeConventions.volumeName(uid))
                .addToAnnotations(VolumeAnnotations.PROVISIONED_BY, PROVISIONER)
                .withFinalizers(FINALIZER)
                .endMetadata()
                .withNewSpec()
                .withCapacity(Map.copyOf(claim.getSpec().getResources().getRequests()))
                .withAccessModes(claim.getSpec().getAccessModes())
                .withVolumeMode("Filesystem")
                .withStorageClassName(storageClass.getMetadata().getName())
                .withVolumeAttributesClassName(claim.getSpec().getVolumeAttributesClassName())
                .withPersistentVolumeReclaimPolicy(policy == null ? "Delete" : policy)
                .withClaimRef(EventRecorder.reference(claim))
                .withNewLocal()
                .withPath(DirectoryVolumeConventions.path(uid))
                .endLocal()
                .withNewNodeAffinity()
                .withNewRequired()
                .addNewNodeSelectorTerm()
                .withMatchExpressions(new NodeSelectorRequirementBuilder()
                        .withKey(HOST)
                        .withOperator("In")
                        .withValues(hostOf(node))
                        .build())
                .endNodeSelectorTerm()
                .endRequired()
                .endNodeAffinity()
                .endSpec()
                .build();
    }

    /** By label and not by name, as others' schedulers read the affinity of volumes. */
    private static String hostOf(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        String name = node.getMetadata().getName();
        return labels == null ? name : labels.getOrDefault(HOST, name);
    }

    static boolean made(PersistentVolume volume) {
        return VolumeAnnotations.of(volume, VolumeAnnotations.PROVISIONED_BY).equals(PROVISIONER)
                && volume.getSpec().getLocal() != null
                && DirectoryVolumeConventions.uid(volume.getSpec().getLocal().getPath())
                        .isPresent();
    }

    /** Whether the volume's affinity has the node's name, which unlike its labels the node cannot choose. */
    static boolean namesNode(PersistentVolume volume, Node node) {
        String name = node.getMetadata().getName();
        return VolumeMatcher.isReachable(volume, name, Map.of(HOST, name));
    }
}
