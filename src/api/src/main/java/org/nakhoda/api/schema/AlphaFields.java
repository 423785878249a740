package org.nakhoda.api.schema;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fields behind feature gates that Kubernetes disables by default. A request may have them, even with strict field validation, but they are
 * dropped. Alpha fields that earlier releases stored are not listed, because dropping one would make an immutable spec differ from its
 * stored state.
 */
final class AlphaFields {
    private static final Set<String> DROPPED = Stream.of(
                    "authentication.v1.TokenRequestSpec.attestations",
                    "batch.v1.JobSpec.scheduling",
                    "core.v1.ClusterTrustBundleProjection.user",
                    "core.v1.ConfigMapVolumeSource.defaultUser",
                    "core.v1.DownwardAPIVolumeFile.user",
                    "core.v1.DownwardAPIVolumeSource.defaultUser",
                    "core.v1.EmptyDirVolumeSource.mode",
                    "core.v1.GRPCAction.mode",
                    "core.v1.HTTPGetAction.protocol",
                    "core.v1.KeyToPath.user",
                    "core.v1.NodeSpec.podPreemptionPolicy",
                    "core.v1.PersistentVolumeClaimStatus.healthStatus",
                    "core.v1.PodCertificateProjection.user",
                    "core.v1.PodSpec.evictionResponders",
                    "core.v1.PodStatus.nodeAllocatableResourceClaimStatuses",
                    "core.v1.PodStatus.volumeHealth",
                    "core.v1.ProjectedVolumeSource.defaultUser",
                    "core.v1.SecretVolumeSource.defaultUser",
                    "core.v1.ServiceAccountTokenProjection.user",
                    "core.v1.VolumeMount.bindMountOptions",
                    "resource.v1.Device.nodeAllocatableResources",
                    "resource.v1.DeviceCounterConsumption.compatibilityGroups",
                    "resource.v1.DeviceRequestAllocationResult.skipNodeOperations",
                    "resource.v1.DeviceSubRequest.derivedAttributes",
                    "resource.v1.ExactDeviceRequest.derivedAttributes",
                    "resource.v1.ResourceSliceSpec.partitionTypeAttribute",
                    "resource.v1.ResourceSliceSpec.skipNodeOperations",
                    // has only an alpha field, and the official Java client for 1.36 rejects even an empty status
                    "storage.v1.CSINode.status")
            .map(field -> "io.k8s.api." + field)
            .collect(Collectors.toUnmodifiableSet());

    private AlphaFields() {}

    static boolean isDropped(String definition, String field) {
        return DROPPED.contains(definition + "." + field);
    }

    static Set<String> all() {
        return DROPPED;
    }
}
