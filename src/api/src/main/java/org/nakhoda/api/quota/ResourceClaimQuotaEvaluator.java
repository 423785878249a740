package org.nakhoda.api.quota;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import tools.jackson.databind.JsonNode;

/**
 * ResourceClaims, and the most devices of each class that they can be given. A pod can request the same devices as an extended
 * resource, so they count against the bounds of those names too.
 */
final class ResourceClaimQuotaEvaluator implements QuotaEvaluator {
    static final GroupResource RESOURCE = new GroupResource("resource.k8s.io", "resourceclaims");

    private static final String COUNT = ObjectCountEvaluator.nameOf(RESOURCE);
    private static final String DEVICES = ".deviceclass.resource.k8s.io/devices";
    /** So many devices a claim is given at most; who asks for all may get as many. */
    private static final long MOST = 32;

    private static final GroupResource CLASSES = new GroupResource(RESOURCE.group(), "deviceclasses");
    private static final String FOR_EXTENDED_RESOURCES = "resource.kubernetes.io/extended-resource-claim";

    private final RelatedObjects related;

    ResourceClaimQuotaEvaluator(RelatedObjects related) {
        this.related = related;
    }

    @Override
    public boolean counts(String name) {
        return name.equals(COUNT) || name.endsWith(DEVICES) || PodQuotaEvaluator.boundsExtendedResource(name);
    }

    @Override
    public ResourceList usage(JsonNode claim, Instant now) {
        ResourceList usage = ObjectCountEvaluator.one(COUNT);
        for (JsonNode request : claim.path("spec").path("devices").path("requests")) {
            ResourceList one = ResourceList.EMPTY;
            for (JsonNode alternative : request.path("firstAvailable")) {
                one = one.max(devices(alternative));
            }
            usage = usage.plus(request.has("exactly") ? devices(request.path("exactly")) : one);
        }
        ResourceList ofPod = podThatRequested(claim)
                .map(pod -> new PodQuotaEvaluator().usage(pod, now))
                .orElse(ResourceList.EMPTY);
        return usage.plus(asExtendedResources(usage).minus(ofPod).positive());
    }

    private ResourceList asExtendedResources(ResourceList usage) {
        ResourceList extended = ResourceList.EMPTY;
        for (String bound : usage.only(name -> name.endsWith(DEVICES)).names()) {
            String deviceClass = bound.substring(0, bound.length() - DEVICES.length());
            extended = extended.plus(ResourceList.of(
                    PodQuotaEvaluator.REQUESTS + PodQuotaEvaluator.OF_DEVICE_CLASS + deviceClass, usage.get(bound)));
            String named = related.get(CLASSES, "", deviceClass)
                    .map(found -> JsonTreeAccessors.text(found, "spec", "extendedResourceName"))
                    .orElse("");
            if (!named.isEmpty()) {
                extended = extended.plus(ResourceList.of(PodQuotaEvaluator.REQUESTS + named, usage.get(bound)));
            }
        }
        return extended;
    }

    /**
     * The pod that is already charged for this claim's devices. A tenant can imitate the scheduler's claims, so only one counts for
     * each pod: the one in the pod's status, or until then the first.
     */
    private Optional<JsonNode> podThatRequested(JsonNode claim) {
        String namespace = JsonTreeAccessors.text(claim, "metadata", "namespace");
        String name = JsonTreeAccessors.text(claim, "metadata", "name");
        return owningPod(claim).flatMap(owner -> related.get(
                        PodQuotaEvaluator.RESOURCE, namespace, JsonTreeAccessors.text(owner, "name"))
                .filter(pod ->
                        JsonTreeAccessors.text(pod, "metadata", "uid").equals(JsonTreeAccessors.text(owner, "uid")))
                .filter(pod -> {
                    String inStatus = JsonTreeAccessors.text(
                            pod.path("status"), "extendedResourceClaimStatus", "resourceClaimName");
                    return inStatus.isEmpty()
                            ? isFirst(claim, JsonTreeAccessors.text(owner, "uid"))
                            : inStatus.equals(name);
                }));
    }

    private static Optional<JsonNode> owningPod(JsonNode claim) {
        JsonNode metadata = claim.path("metadata");
        if (!JsonTreeAccessors.text(metadata, "annotations", FOR_EXTENDED_RESOURCES)
                .equals("true")) {
            return Optional.empty();
        }
        return metadata.path("ownerReferences")
                .valueStream()
                .filter(owner -> JsonTreeAccessors.flag(owner, "controller")
                        && JsonTreeAccessors.text(owner, "apiVersion").equals("v1")
                        && JsonTreeAccessors.text(owner, "kind").equals("Pod"))
                .findFirst();
    }

    /** A claim that is not stored yet comes after all others, even within one second. */
    private boolean isFirst(JsonNode claim, String podUid) {
        List<JsonNode> stored = related.list(RESOURCE, JsonTreeAccessors.text(claim, "metadata", "namespace"));
        return stored.stream()
                .filter(other -> owningPod(other)
                        .filter(owner -> JsonTreeAccessors.text(owner, "uid").equals(podUid))
                        .isPresent())
                .map(other -> other.path("metadata"))
                .min(Comparator.comparing((JsonNode other) -> JsonTreeAccessors.text(other, "creationTimestamp"))
                        .thenComparing(other -> JsonTreeAccessors.text(other, "name")))
                .map(first ->
                        JsonTreeAccessors.text(first, "name").equals(JsonTreeAccessors.text(claim, "metadata", "name")))
                .orElse(true);
    }

    private static ResourceList devices(JsonNode request) {
        String name = JsonTreeAccessors.text(request, "deviceClassName");
        if (name.isEmpty()) {
            return ResourceList.EMPTY;
        }
        boolean all = JsonTreeAccessors.text(request, "allocationMode").equals("All");
        return ResourceList.of(name + DEVICES, Quantity.of(all ? MOST : JsonTreeAccessors.number(request, "count", 1)));
    }
}
