package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodExtendedResourceClaimStatus;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.PodResourceClaimStatus;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Which claims to devices a pod has: those that it names itself, and those that are made for it from templates. */
final class PodResourceClaims {
    /** On a claim that was made from a template: the entry in its pod's {@code spec.resourceClaims}. */
    static final String ENTRY = "resource.kubernetes.io/pod-claim-name";

    /** What a generated name may begin with, so that a hyphen and the suffix fit. */
    private static final int LONGEST_PREFIX = 57;

    private PodResourceClaims() {}

    /** The name of the claim behind an entry: empty while it is still to be made, or if the pod needs none. */
    static Optional<String> claim(Pod pod, PodResourceClaim entry) {
        return entry.getResourceClaimName() != null
                ? Optional.of(entry.getResourceClaimName())
                : told(pod, entry).map(PodResourceClaimStatus::getResourceClaimName);
    }

    /** Whether somebody is to make this entry's claim, and has not said that the pod can do without. */
    static boolean isGenerated(Pod pod, PodResourceClaim entry) {
        return entry.getResourceClaimTemplateName() != null
                && told(pod, entry)
                        .filter(status -> status.getResourceClaimName() == null)
                        .isEmpty();
    }

    private static Optional<PodResourceClaimStatus> told(Pod pod, PodResourceClaim entry) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getResourceClaimStatuses().stream()
                        .filter(status -> status.getName().equals(entry.getName()))
                        .findFirst();
    }

    /** All claims that are known to be a pod's, also the one that the scheduler made for its extended resources. */
    static Stream<ObjectName> claims(Pod pod) {
        Stream<String> own = pod.getSpec().getResourceClaims().stream().flatMap(entry -> claim(pod, entry).stream());
        Stream<String> extended = Optional.ofNullable(pod.getStatus())
                .map(status -> status.getExtendedResourceClaimStatus())
                .map(PodExtendedResourceClaimStatus::getResourceClaimName)
                .stream();
        return Stream.concat(own, extended)
                .distinct()
                .map(name -> new ObjectName(pod.getMetadata().getNamespace(), name));
    }

    static Stream<ObjectName> templates(Pod pod) {
        return pod.getSpec().getResourceClaims().stream()
                .map(PodResourceClaim::getResourceClaimTemplateName)
                .filter(Objects::nonNull)
                .distinct()
                .map(name -> new ObjectName(pod.getMetadata().getNamespace(), name));
    }

    /** Whether none of its containers runs or ever will. */
    static boolean isOver(Pod pod) {
        return PodStatusAccessors.isFinished(pod)
                || OwnerReferences.isTerminating(pod) && !PodStatusAccessors.isScheduled(pod);
    }

    /** The claim that an entry's template describes. It belongs to the pod and goes with it. */
    static ResourceClaim fromTemplate(Pod pod, PodResourceClaim entry, ResourceClaimTemplate template) {
        var metadata = Optional.ofNullable(template.getSpec().getMetadata());
        Map<String, String> annotations =
                new HashMap<>(metadata.map(it -> it.getAnnotations()).orElse(Map.of()));
        annotations.put(ENTRY, entry.getName());
        return new ResourceClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withGenerateName(prefix(pod.getMetadata().getName(), entry.getName()))
                .withLabels(metadata.map(it -> it.getLabels()).orElse(null))
                .withAnnotations(annotations)
                .withOwnerReferences(owner(pod))
                .endMetadata()
                .withSpec(template.getSpec().getSpec())
                .build();
    }

    private static OwnerReference owner(Pod pod) {
        return new OwnerReferenceBuilder(OwnerReferences.controllerReference(pod))
                .withBlockOwnerDeletion(null)
                .build();
    }

    /** Shortens both names where they are too long together, so that something of either is left. */
    static String prefix(String pod, String entry) {
        int length = pod.length() + entry.length() + 2;
        return length <= LONGEST_PREFIX
                ? pod + "-" + entry + "-"
                : pod.substring(0, pod.length() * LONGEST_PREFIX / length)
                        + "-"
                        + entry.substring(0, entry.length() * LONGEST_PREFIX / length);
    }
}
