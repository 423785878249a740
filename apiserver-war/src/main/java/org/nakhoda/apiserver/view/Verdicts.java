package org.nakhoda.apiserver.view;

import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.JsonTree;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.JsonNode;

/** The health of an object of any kind, from the object alone. */
final class Verdicts {
    private static final Verdict PENDING = new Verdict(Health.BUSY, "Pending");

    private Verdicts() {}

    static Verdict of(GroupResource resource, JsonNode object) {
        String deleted = JsonTree.text(object, "metadata", "deletionTimestamp");
        if (!deleted.isEmpty()) {
            String finalizers = Columns.joined(object.path("metadata").path("finalizers"));
            return new Verdict(
                    Health.BUSY, "Terminating", finalizers.isEmpty() ? "" : "waits for " + finalizers, deleted);
        }
        Stated stated = Stated.in(object);
        return switch (resource.toString()) {
            case "pods" -> PodHealth.of(object);
            case "deployments.apps" -> WorkloadHealth.ofDeployment(object);
            case "statefulsets.apps" -> WorkloadHealth.ofStatefulSet(object);
            case "daemonsets.apps" -> WorkloadHealth.ofDaemonSet(object);
            case "replicasets.apps", "replicationcontrollers" -> WorkloadHealth.ofReplicaSet(object);
            case "jobs.batch" -> WorkloadHealth.ofJob(object);
            case "cronjobs.batch" -> WorkloadHealth.ofCronJob(object);
            case "nodes" -> node(object, stated);
            case "namespaces" -> Verdict.OK;
            case "persistentvolumeclaims", "persistentvolumes" -> volume(object.path("status"));
            case "services" -> service(object);
            case "events", "events.events.k8s.io" -> event(object);
            case "componentstatuses" -> byCondition(new Stated(object.path("conditions")), "Healthy");
            case "horizontalpodautoscalers.autoscaling" -> scaler(stated);
            case "poddisruptionbudgets.policy" -> budget(object.path("status"));
            case "certificatesigningrequests.certificates.k8s.io" -> signingRequest(object, stated);
            case "customresourcedefinitions.apiextensions.k8s.io" ->
                byCondition(stated, stated.isFalse("NamesAccepted") ? "NamesAccepted" : "Established");
            case "masters.nakhoda.org" -> master(object.path("status"));
            default -> usual(object, stated);
        };
    }

    private static Verdict node(JsonNode node, Stated stated) {
        if (stated.get("Ready").isMissingNode()) {
            return PENDING;
        }
        if (!stated.isTrue("Ready")) {
            return stated.verdict(Health.FAILING, "Ready").called("NotReady");
        }
        return stated.firstTrue("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")
                .map(type -> stated.verdict(Health.FAILING, type).called(type))
                .orElse(
                        JsonTree.flag(node.path("spec"), "unschedulable")
                                ? new Verdict(Health.IDLE, "Cordoned")
                                : Verdict.OK);
    }

    private static Verdict volume(JsonNode status) {
        String phase = JsonTree.text(status, "phase");
        return switch (phase) {
            case "Bound" -> Verdict.OK;
            case "Available", "Released" -> new Verdict(Health.IDLE, phase);
            case "Lost", "Failed" -> new Verdict(Health.FAILING, phase, JsonTree.text(status, "message"), "");
            default -> PENDING;
        };
    }

    private static Verdict service(JsonNode service) {
        if (!JsonTree.text(service, "spec", "type").equals("LoadBalancer")) {
            return Verdict.NONE;
        }
        return service.at("/status/loadBalancer/ingress").isEmpty() ? PENDING : Verdict.OK;
    }

    private static Verdict event(JsonNode event) {
        return JsonTree.text(event, "type").equals("Warning")
                ? new Verdict(Health.FAILING, JsonTree.text(event, "reason"))
                : Verdict.OK;
    }

    private static Verdict scaler(Stated stated) {
        if (stated.isFalse("AbleToScale")) {
            return stated.verdict(Health.FAILING, "AbleToScale");
        }
        boolean off = JsonTree.text(stated.get("ScalingActive"), "reason").equals("ScalingDisabled");
        return off ? stated.verdict(Health.IDLE, "ScalingActive") : byCondition(stated, "ScalingActive");
    }

    private static Verdict budget(JsonNode status) {
        long healthy = JsonTree.number(status, "currentHealthy", 0);
        long needed = JsonTree.number(status, "desiredHealthy", 0);
        return healthy < needed ? new Verdict(Health.FAILING, healthy + "/" + needed + " healthy") : Verdict.OK;
    }

    private static Verdict signingRequest(JsonNode request, Stated stated) {
        return stated.firstTrue("Denied", "Failed")
                .map(type -> stated.verdict(Health.FAILING, type).called(type))
                .orElse(request.path("status").has("certificate") ? Verdict.OK : PENDING);
    }

    private static Verdict master(JsonNode status) {
        String trouble = JsonTree.text(status, "trouble");
        if (!trouble.isEmpty()) {
            return new Verdict(Health.FAILING, "Trouble", trouble, "");
        }
        return JsonTree.text(status, "role").equals("Learner") ? new Verdict(Health.BUSY, "Learner") : Verdict.OK;
    }

    /** By the conditions that Kubernetes' API conventions suggest, and that operators mostly keep to. */
    private static Verdict usual(JsonNode object, Stated stated) {
        Optional<String> main = Stream.of("Ready", "Available")
                .filter(type -> !stated.get(type).isMissingNode())
                .findFirst();
        if (main.isPresent() && JsonTree.flag(object.path("spec"), "suspend")) {
            return new Verdict(Health.IDLE, "Suspended");
        }
        Optional<String> bad = stated.firstTrue("Stalled", "Failed", "Degraded");
        if (bad.isPresent()) {
            return stated.verdict(Health.FAILING, bad.get());
        }
        if (main.isEmpty()) {
            return Verdict.NONE;
        }
        long generation = JsonTree.number(object.path("metadata"), "generation", 0);
        JsonNode observed = stated.get(main.get()).has("observedGeneration")
                ? stated.get(main.get()).path("observedGeneration")
                : object.path("status").path("observedGeneration");
        if (observed.asLong(generation) < generation) {
            return new Verdict(Health.BUSY, "Reconciling");
        }
        if (!stated.isTrue(main.get())
                && stated.firstTrue("Reconciling", "Progressing").isPresent()) {
            return stated.verdict(Health.BUSY, main.get());
        }
        return byCondition(stated, main.get());
    }

    private static Verdict byCondition(Stated stated, String type) {
        if (stated.isTrue(type)) {
            return Verdict.OK;
        }
        return stated.isFalse(type)
                ? stated.verdict(Health.FAILING, type)
                : Verdict.by(Health.BUSY, stated.get(type), "Pending");
    }
}
