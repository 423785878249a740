package org.nakhoda.apiserver.console.view;

import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.JsonNode;

/** The health of an object of any kind, from the object alone. */
final class HealthEvaluator {
    private static final HealthStatus PENDING = new HealthStatus(HealthState.BUSY, "Pending");

    private HealthEvaluator() {}

    static HealthStatus of(GroupResource resource, JsonNode object) {
        String deleted = JsonTreeAccessors.text(object, "metadata", "deletionTimestamp");
        if (!deleted.isEmpty()) {
            String finalizers = ColumnFactories.joined(object.path("metadata").path("finalizers"));
            return new HealthStatus(
                    HealthState.BUSY, "Terminating", finalizers.isEmpty() ? "" : "waiting for " + finalizers, deleted);
        }
        StatusConditions stated = StatusConditions.in(object);
        return switch (resource.toString()) {
            case "pods" -> PodHealth.of(object);
            case "deployments.apps" -> WorkloadHealth.ofDeployment(object);
            case "statefulsets.apps" -> WorkloadHealth.ofStatefulSet(object);
            case "daemonsets.apps" -> WorkloadHealth.ofDaemonSet(object);
            case "replicasets.apps", "replicationcontrollers" -> WorkloadHealth.ofReplicaSet(object);
            case "jobs.batch" -> WorkloadHealth.ofJob(object);
            case "cronjobs.batch" -> WorkloadHealth.ofCronJob(object);
            case "nodes" -> node(object, stated);
            case "namespaces" -> HealthStatus.OK;
            case "persistentvolumeclaims", "persistentvolumes" -> volume(object.path("status"));
            case "services" -> service(object);
            case "events", "events.events.k8s.io" -> event(object);
            case "componentstatuses" -> byCondition(new StatusConditions(object.path("conditions")), "Healthy");
            case "horizontalpodautoscalers.autoscaling" -> scaler(stated);
            case "poddisruptionbudgets.policy" -> budget(object.path("status"));
            case "certificatesigningrequests.certificates.k8s.io" -> signingRequest(object, stated);
            case "customresourcedefinitions.apiextensions.k8s.io" ->
                byCondition(stated, stated.isFalse("NamesAccepted") ? "NamesAccepted" : "Established");
            case "masters.nakhoda.org" -> master(object.path("status"));
            default -> usual(object, stated);
        };
    }

    private static HealthStatus node(JsonNode node, StatusConditions stated) {
        if (stated.get("Ready").isMissingNode()) {
            return PENDING;
        }
        if (!stated.isTrue("Ready")) {
            return stated.verdict(HealthState.FAILING, "Ready").called("NotReady");
        }
        return stated.firstTrue("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")
                .map(type -> stated.verdict(HealthState.FAILING, type).called(type))
                .orElse(
                        JsonTreeAccessors.flag(node.path("spec"), "unschedulable")
                                ? new HealthStatus(HealthState.IDLE, "Cordoned")
                                : HealthStatus.OK);
    }

    private static HealthStatus volume(JsonNode status) {
        String phase = JsonTreeAccessors.text(status, "phase");
        return switch (phase) {
            case "Bound" -> HealthStatus.OK;
            case "Available", "Released" -> new HealthStatus(HealthState.IDLE, phase);
            case "Lost", "Failed" ->
                new HealthStatus(HealthState.FAILING, phase, JsonTreeAccessors.text(status, "message"), "");
            default -> PENDING;
        };
    }

    private static HealthStatus service(JsonNode service) {
        if (!JsonTreeAccessors.text(service, "spec", "type").equals("LoadBalancer")) {
            return HealthStatus.NONE;
        }
        return service.at("/status/loadBalancer/ingress").isEmpty() ? PENDING : HealthStatus.OK;
    }

    private static HealthStatus event(JsonNode event) {
        return JsonTreeAccessors.text(event, "type").equals("Warning")
                ? new HealthStatus(HealthState.FAILING, JsonTreeAccessors.text(event, "reason"))
                : HealthStatus.OK;
    }

    private static HealthStatus scaler(StatusConditions stated) {
        if (stated.isFalse("AbleToScale")) {
            return stated.verdict(HealthState.FAILING, "AbleToScale");
        }
        boolean off =
                JsonTreeAccessors.text(stated.get("ScalingActive"), "reason").equals("ScalingDisabled");
        return off ? stated.verdict(HealthState.IDLE, "ScalingActive") : byCondition(stated, "ScalingActive");
    }

    private static HealthStatus budget(JsonNode status) {
        long healthy = JsonTreeAccessors.number(status, "currentHealthy", 0);
        long needed = JsonTreeAccessors.number(status, "desiredHealthy", 0);
        return healthy < needed
                ? new HealthStatus(HealthState.FAILING, healthy + "/" + needed + " healthy")
                : HealthStatus.OK;
    }

    private static HealthStatus signingRequest(JsonNode request, StatusConditions stated) {
        return stated.firstTrue("Denied", "Failed")
                .map(type -> stated.verdict(HealthState.FAILING, type).called(type))
                .orElse(request.path("status").has("certificate") ? HealthStatus.OK : PENDING);
    }

    private static HealthStatus master(JsonNode status) {
        String trouble = JsonTreeAccessors.text(status, "trouble");
        if (!trouble.isEmpty()) {
            return new HealthStatus(HealthState.FAILING, "Trouble", trouble, "");
        }
        return JsonTreeAccessors.text(status, "role").equals("Learner")
                ? new HealthStatus(HealthState.BUSY, "Learner")
                : HealthStatus.OK;
    }

    /** By the conditions that Kubernetes' API conventions suggest, and that operators mostly keep to. */
    private static HealthStatus usual(JsonNode object, StatusConditions stated) {
        Optional<String> main = Stream.of("Ready", "Available")
                .filter(type -> !stated.get(type).isMissingNode())
                .findFirst();
        if (main.isPresent() && JsonTreeAccessors.flag(object.path("spec"), "suspend")) {
            return new HealthStatus(HealthState.IDLE, "Suspended");
        }
        Optional<String> bad = stated.firstTrue("Stalled", "Failed", "Degraded");
        if (bad.isPresent()) {
            return stated.verdict(HealthState.FAILING, bad.get());
        }
        if (main.isEmpty()) {
            return HealthStatus.NONE;
        }
        long generation = JsonTreeAccessors.number(object.path("metadata"), "generation", 0);
        JsonNode observed = stated.get(main.get()).has("observedGeneration")
                ? stated.get(main.get()).path("observedGeneration")
                : object.path("status").path("observedGeneration");
        if (observed.asLong(generation) < generation) {
            return new HealthStatus(HealthState.BUSY, "Reconciling");
        }
        if (!stated.isTrue(main.get())
                && stated.firstTrue("Reconciling", "Progressing").isPresent()) {
            return stated.verdict(HealthState.BUSY, main.get());
        }
        return byCondition(stated, main.get());
    }

    private static HealthStatus byCondition(StatusConditions stated, String type) {
        if (stated.isTrue(type)) {
            return HealthStatus.OK;
        }
        return stated.isFalse(type)
                ? stated.verdict(HealthState.FAILING, type)
                : HealthStatus.by(HealthState.BUSY, stated.get(type), "Pending");
    }
}
