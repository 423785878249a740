package org.nakhoda.api.core;

import java.time.Instant;
import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about pods. */
final class PodStrategy extends ObjectStrategy {
    private static final FieldPath ANNOTATIONS = FieldPath.of("metadata").child("annotations");

    PodStrategy() {
        super(Shape.SPEC_AND_STATUS);
    }

    @Override
    public void setDefaults(ObjectNode pod) {
        PodDefaults.applyToPod(pod);
        if (pod.get("status") instanceof ObjectNode status) {
            addresses(status);
        }
    }

    /** The older field is the first of the newer list, and wins. */
    private static void addresses(ObjectNode status) {
        String one = JsonTreeAccessors.text(status, "podIP");
        String first = JsonTreeAccessors.text(status.path("podIPs").path(0), "ip");
        if (one.isEmpty() && !first.isEmpty()) {
            status.put("podIP", first);
        } else if (!one.isEmpty() && !one.equals(first)) {
            status.putArray("podIPs").addObject().put("ip", one);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode pod, Instant now) {
        super.prepareForCreate(pod, now);
        MatchLabelKeysMerger.merge(pod);
        PodLevelResourceDefaults.apply(pod);
        ObjectNode status = pod.putObject("status");
        status.put("phase", "Pending");
        status.put(
                "qosClass",
                EffectivePodResources.ofSpec(pod.path("spec")).qosClass().text());
        if (!JsonTreeAccessors.isEmpty(pod.path("spec").path("schedulingGates"))) {
            status.putArray("conditions")
                    .addObject()
                    .put("type", "PodScheduled")
                    .put("status", "False")
                    .put("reason", "SchedulingGated")
                    .put("message", "Scheduling is blocked due to non-empty scheduling gates");
        }
    }

    /** Who owns a pod is no matter of its node's agent. */
    @Override
    public List<String> keptByStatusUpdates() {
        return List.of("ownerReferences");
    }

    /** How a pod's containers are served is settled when it is made; agents need not repeat it. */
    @Override
    public void prepareForStatusUpdate(ObjectNode pod, ObjectNode old, Instant now) {
        super.prepareForStatusUpdate(pod, old, now);
        ObjectNode status = JsonTreeAccessors.child(pod, "status");
        if (JsonTreeAccessors.text(status, "qosClass").isEmpty()) {
            JsonTreeAccessors.carry(JsonTreeAccessors.child(old, "status"), status, "qosClass");
        }
    }

    @Override
    public void validate(ObjectNode pod, FieldErrors errors) {
        super.validate(pod, errors);
        PodAnnotationValidation.validate(pod, ANNOTATIONS, errors);
        PodSpecValidation.validate(pod.path("spec"), FieldPath.of("spec"), errors);
        if (JsonTreeAccessors.text(pod, "spec", "serviceAccountName").isEmpty()) {
            tokensOfNobody(pod.path("spec").path("volumes"), errors);
        }
    }

    private static void tokensOfNobody(JsonNode volumes, FieldErrors errors) {
        for (int i = 0; i < volumes.size(); i++) {
            JsonNode sources = volumes.get(i).path("projected").path("sources");
            for (int j = 0; j < sources.size(); j++) {
                if (sources.get(j).has("serviceAccountToken")) {
                    errors.forbidden(
                            FieldPath.of("spec")
                                    .child("volumes")
                                    .index(i)
                                    .child("projected", "sources")
                                    .index(j)
                                    .child("serviceAccountToken"),
                            "needs spec.serviceAccountName");
                }
            }
        }
    }

    @Override
    public void validateCreate(ObjectNode pod, FieldErrors errors) {
        super.validateCreate(pod, errors);
        JsonNode spec = pod.path("spec");
        FieldPath path = FieldPath.of("spec");
        JsonNode mirror = pod.path("metadata").path("annotations").path(PodAnnotationValidation.MIRROR);
        PodAnnotationValidation.matchFieldsOfPod(pod, path, errors);
        if (!mirror.isMissingNode() && !JsonTreeAccessors.isEmpty(spec.path("resourceClaims"))) {
            errors.forbidden(path.child("resourceClaims"), "cannot be set in a mirror pod");
        }
        if (!JsonTreeAccessors.isEmpty(spec.path("ephemeralContainers"))) {
            errors.forbidden(path.child("ephemeralContainers"), "cannot be set on create");
        }
        if (!JsonTreeAccessors.text(spec, "nodeName").isEmpty()
                && !JsonTreeAccessors.isEmpty(spec.path("schedulingGates"))) {
            errors.forbidden(path.child("nodeName"), "cannot be set until all schedulingGates have been cleared");
        }
    }

    @Override
    public List<String> warnings(ObjectNode pod) {
        return PodWarnings.ofPod(pod);
    }

    /** Pods are updated by programs, which heed no warnings. */
    @Override
    public List<String> updateWarnings(ObjectNode pod, ObjectNode old) {
        return List.of();
    }

    @Override
    public void validateUpdate(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(pod, old, errors);
        PodUpdateValidation.validate(pod, old, errors);
    }

    @Override
    public void validateStatusUpdate(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(pod, old, errors);
        PodUpdateValidation.annotationsOfSubresource(pod, old, errors);
        PodStatusValidation.validate(pod, old, errors);
    }

    @Override
    public boolean endsGracefully() {
        return true;
    }

    /** A pod that no node has, or that has ended, is not waited for. */
    @Override
    public long gracePeriodSeconds(ObjectNode pod, Long requested) {
        long period = requested != null
                ? requested
                : JsonTreeAccessors.number(pod.path("spec"), "terminationGracePeriodSeconds", 30);
        String phase = JsonTreeAccessors.text(pod, "status", "phase");
        boolean nobodyWaits = JsonTreeAccessors.text(pod, "spec", "nodeName").isEmpty()
                || phase.equals("Succeeded")
                || phase.equals("Failed");
        return nobodyWaits ? 0 : period < 0 ? 1 : period;
    }
}
