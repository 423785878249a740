package org.nakhoda.client.volume;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Which class claims and volumes are of, and what the class says of binding. */
public final class StorageClasses {
    private static final String BETA_CLASS = "volume.beta.kubernetes.io/storage-class";
    private static final List<String> DEFAULT =
            List.of("storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class");

    private StorageClasses() {}

    /** Empty if the claim names none, or names the class of volumes without a class. */
    public static String of(PersistentVolumeClaim claim) {
        return either(VolumeAnnotations.of(claim, BETA_CLASS), claim.getSpec().getStorageClassName());
    }

    /** Empty if the volume is of none. */
    public static String of(PersistentVolume volume) {
        return either(VolumeAnnotations.of(volume, BETA_CLASS), volume.getSpec().getStorageClassName());
    }

    private static String either(String annotated, String stated) {
        return !annotated.isEmpty() || stated == null ? annotated : stated;
    }

    /** Whether the claim leaves the choice to the cluster. The empty name is a choice, too. */
    public static boolean isOpen(PersistentVolumeClaim claim) {
        return claim.getSpec().getStorageClassName() == null && !VolumeAnnotations.has(claim, BETA_CLASS);
    }

    /** The newest of those that are marked as the default. */
    public static Optional<StorageClass> defaultOf(Collection<StorageClass> classes) {
        return classes.stream()
                .filter(one -> DEFAULT.stream()
                        .anyMatch(mark -> VolumeAnnotations.of(one, mark).equals("true")))
                .max(Comparator.<StorageClass, String>comparing(
                                one -> String.valueOf(one.getMetadata().getCreationTimestamp()))
                        .thenComparing(one -> one.getMetadata().getName(), Comparator.reverseOrder()));
    }

    /** Whether claims of the class get a volume only when a pod that uses them has a node. */
    public static boolean waitsForConsumer(StorageClass storageClass) {
        return "WaitForFirstConsumer".equals(storageClass.getVolumeBindingMode());
    }
}
