package org.nakhoda.api.quota;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.Tree;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import tools.jackson.databind.JsonNode;

/**
 * ResourceClaims, and the most devices of each class that they can be given. A pod can request the same devices as an extended
 * resource, so they count against the bounds of those names too.
 */
final class DeviceMeasure implements Measure {
    static final GroupResource RESOURCE = new GroupResource("resource.k8s.io", "resourceclaims");

    private static final String COUNT = ObjectCount.nameOf(RESOURCE);
    private static final String DEVICES = ".deviceclass.resource.k8s.io/devices";
    /** So many devices a claim is given at most; who asks for all may get as many. */
    private static final long MOST = 32;

    private static final GroupResource CLASSES = new GroupResource(RESOURCE.group(), "deviceclasses");
    private static final String FOR_EXTENDED_RESOURCES = "resource.kubernetes.io/extended-resource-claim";

    private final RelatedObjects related;

    DeviceMeasure(RelatedObjects related) {
        this.related = related;
    }

    @Override
    public boolean counts(String name) {
        return name.equals(COUNT) || name.endsWith(DEVICES) || PodMeasure.boundsExtendedResource(name);
    }

    @Override
    public ResourceList usage(JsonNode claim, Instant now) {
        ResourceList usage = ObjectCount.one(COUNT);
        for (JsonNode request : claim.path("spec").path("devices").path("requests")) {
            ResourceList one = ResourceList.EMPTY;
            for (JsonNode alternative : request.path("firstAvailable")) {
                one = one.max(devices(alternative));
            }
            usage = usage.plus(request.has("exactly") ? devices(request.path("exactly")) : one);
        }
        ResourceList ofPod = podThatRequested(claim)
                .map(pod -> new PodMeasure().usage(pod, now))
                .orElse(ResourceList.EMPTY);
        return usage.plus(asExtendedResources(usage).minus(ofPod).positive());
    }

    private ResourceList asExtendedResources(ResourceList usage) {
        ResourceList extended = ResourceList.EMPTY;
        for (String bound : usage.only(name -> name.endsWith(DEVICES)).names()) {
            String deviceClass = bound.substring(0, bound.length() - DEVICES.length());
            extended = extended.plus(
                    ResourceList.of(PodMeasure.REQUESTS + PodMeasure.OF_DEVICE_CLASS + deviceClass, usage.get(bound)));
            String named = related.get(CLASSES, "", deviceClass)
                    .map(found -> Tree.text(found, "spec", "extendedResourceName"))
                    .orElse("");
            if (!named.isEmpty()) {
                extended = extended.plus(ResourceList.of(PodMeasure.REQUESTS + named, usage.get(bound)));
            }
        }
        return extended;
    }

    /**
     * The pod that is already charged for this claim's devices. A tenant can imitate the scheduler's claims, so only one counts for
     * each pod: the one in the pod's status, or until then the first.
     */
    private Optional<JsonNode> podThatRequested(JsonNode claim) {
        String namespace = Tree.text(claim, "metadata", "namespace");
        String name = Tree.text(claim, "metadata", "name");
        return owningPod(claim).flatMap(owner -> related.get(PodMeasure.RESOURCE, namespace, Tree.text(owner, "name"))
                .filter(pod -> Tree.text(pod, "metadata", "uid").equals(Tree.text(owner, "uid")))
                .filter(pod -> {
                    String inStatus = Tree.text(pod.path("status"), "extendedResourceClaimStatus", "resourceClaimName");
                    return inStatus.isEmpty() ? isFirst(claim, Tree.text(owner, "uid")) : inStatus.equals(name);
                }));
    }

    private static Optional<JsonNode> owningPod(JsonNode claim) {
        JsonNode metadata = claim.path("metadata");
        if (!Tree.text(metadata, "annotations", FOR_EXTENDED_RESOURCES).equals("true")) {
            return Optional.empty();
        }
        return metadata.path("ownerReferences")
                .valueStream()
                .filter(owner -> Tree.flag(owner, "controller")
                        && Tree.text(owner, "apiVersion").equals("v1")
                        && Tree.text(owner, "kind").equals("Pod"))
                .findFirst();
    }

    /** A claim that is not stored yet comes after all others, even within one second. */
    private boolean isFirst(JsonNode claim, String podUid) {
        List<JsonNode> stored = related.list(RESOURCE, Tree.text(claim, "metadata", "namespace"));
        return stored.stream()
                .filter(other -> owningPod(other)
                        .filter(owner -> Tree.text(owner, "uid").equals(podUid))
                        .isPresent())
                .map(other -> other.path("metadata"))
                .min(Comparator.comparing((JsonNode other) -> Tree.text(other, "creationTimestamp"))
                        .thenComparing(other -> Tree.text(other, "name")))
                .map(first -> Tree.text(first, "name").equals(Tree.text(claim, "metadata", "name")))
                .orElse(true);
    }

    private static ResourceList devices(JsonNode request) {
        String name = Tree.text(request, "deviceClassName");
        if (name.isEmpty()) {
            return ResourceList.EMPTY;
        }
        boolean all = Tree.text(request, "allocationMode").equals("All");
        return ResourceList.of(name + DEVICES, Quantity.of(all ? MOST : Tree.number(request, "count", 1)));
    }
}
