package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequest;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodExtendedResourceClaimStatus;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import org.nakhoda.scheduler.snapshot.ExtendedResourceRequest;
import org.nakhoda.scheduler.snapshot.PodInfo;

/**
 * The claim that the scheduler makes for a pod whose extended resources are served by classes of devices.
 *
 * @param status for the pod's: which container has the devices of which request
 */
public record ExtendedResourceClaim(ResourceClaim claim, PodExtendedResourceClaimStatus status) {
    private static final int LONGEST_POD_NAME = 200;

    /**
     * Its name follows from the arguments, so that a later attempt finds what an earlier one has made.
     *
     * @param classes by the resources that they serve
     */
    public static ExtendedResourceClaim of(PodInfo pod, SortedMap<String, String> classes) {
        List<DeviceRequest> requests = new ArrayList<>();
        List<ContainerExtendedResourceRequest> uses = new ArrayList<>();
        classes.forEach((resource, deviceClass) -> {
            List<ExtendedResourceRequest> asked = pod.wishes().extended().stream()
                    .filter(one -> one.resource().equals(resource))
                    .toList();
            share(asked, uses).forEach((name, count) -> requests.add(request(name, deviceClass, count)));
        });
        String name = pod.name()
                        .substring(0, Math.min(pod.name().length(), LONGEST_POD_NAME))
                        .replaceFirst("\\.$", "")
                + "-extended-resources-"
                + UUID.nameUUIDFromBytes((pod.uid() + classes).getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .substring(0, 8);
        ResourceClaim claim = new ResourceClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.namespace())
                .withName(name)
                .withAnnotations(Map.of("resource.kubernetes.io/extended-resource-claim", "true"))
                .withOwnerReferences(new OwnerReference("v1", null, true, "Pod", pod.name(), pod.uid()))
                .endMetadata()
                .withNewSpec()
                .withNewDevices()
                .withRequests(requests)
                .endDevices()
                .endSpec()
                .build();
        return new ExtendedResourceClaim(claim, new PodExtendedResourceClaimStatus(uses, name));
    }

    /**
     * A container that ends before others start borrows their devices; what such containers lack beyond them they have in common.
     *
     * @param asked of one resource
     * @return how many devices each request is for
     */
    private static Map<String, Long> share(
            List<ExtendedResourceRequest> asked, List<ContainerExtendedResourceRequest> uses) {
        Map<String, Long> counts = new LinkedHashMap<>();
        String common = null;
        for (int index = 0; index < asked.size(); index++) {
            ExtendedResourceRequest one = asked.get(index);
            long lacking = one.count();
            for (ExtendedResourceRequest later : asked.subList(index + 1, asked.size())) {
                if (one.brief() && !later.brief() && lacking > 0) {
                    uses.add(new ContainerExtendedResourceRequest(one.container(), later.name(), one.resource()));
                    lacking -= later.count();
                }
            }
            if (lacking > 0) {
                common = one.brief() && common == null ? one.name() : common;
                String request = one.brief() ? common : one.name();
                counts.merge(request, lacking, Math::max);
                uses.add(new ContainerExtendedResourceRequest(one.container(), request, one.resource()));
            }
        }
        return counts;
    }

    private static DeviceRequest request(String name, String deviceClass, long count) {
        return new DeviceRequestBuilder()
                .withName(name)
                .withNewExactly()
                .withDeviceClassName(deviceClass)
                .withAllocationMode("ExactCount")
                .withCount(count)
                .endExactly()
                .build();
    }
}
