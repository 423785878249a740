package org.nakhoda.apiserver.console.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.api.selector.LabelSelector;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * All that overview, search and relations need of one state of an object, so that it is parsed once. Nothing of the data of a
 * Secret or a ConfigMap, and no annotation, is among it.
 *
 * @param owners the controller first
 * @param finished whether it is a pod that has ended
 * @param cpu thousandths of a core that a pod asks for while it has not ended, or that a node has to give
 * @param memory bytes, likewise
 * @param terms images and addresses, in lower case
 * @param podLabels of a workload's template; null for all else
 * @param selector of the pods that it is about; null if it selects none
 * @param scaled an autoscaler's target; null for all else
 */
record ObjectSummary(
        HealthStatus verdict,
        String created,
        List<KindReference> owners,
        boolean finished,
        long cpu,
        long memory,
        List<String> terms,
        List<ObjectLink> links,
        Map<String, String> podLabels,
        LabelSelector selector,
        KindReference scaled) {

    static ObjectSummary of(GroupResource resource, JsonNode object) {
        boolean pod = resource.equals(WellKnownKinds.PODS);
        boolean finished = pod && PodHealth.finished(object);
        ResourceList amounts = ResourceList.EMPTY;
        if (pod && !finished) {
            amounts = EffectivePodResources.of(object).requests();
        } else if (resource.equals(WellKnownKinds.NODES)) {
            amounts = ResourceList.of(object.path("status").path("allocatable"));
        }
        return new ObjectSummary(
                HealthEvaluator.of(resource, object),
                JsonTreeAccessors.text(object, "metadata", "creationTimestamp"),
                owners(object),
                finished,
                amounts.has("cpu") ? amounts.get("cpu").milliValue() : 0,
                amounts.has("memory") ? amounts.get("memory").value() : 0,
                terms(resource, object),
                ObjectLink.of(resource, object),
                WellKnownKinds.WORKLOADS.contains(resource)
                        ? texts(template(object).at("/metadata/labels"))
                        : null,
                selector(resource, object.path("spec")),
                resource.equals(WellKnownKinds.SCALERS) ? KindReference.of(object.at("/spec/scaleTargetRef")) : null);
    }

    /** Whether objects of a resource have {@link #terms}. */
    static boolean hasTerms(GroupResource resource) {
        return WellKnownKinds.WORKLOADS.contains(resource)
                || List.of(WellKnownKinds.PODS, WellKnownKinds.NODES, WellKnownKinds.SERVICES, WellKnownKinds.INGRESSES)
                        .contains(resource);
    }

    /** Of a workload. */
    static JsonNode template(JsonNode workload) {
        JsonNode spec = workload.path("spec");
        return (spec.has("jobTemplate") ? spec.path("jobTemplate").path("spec") : spec).path("template");
    }

    private static List<KindReference> owners(JsonNode object) {
        List<KindReference> owners = new ArrayList<>();
        for (ObjectNode owner : JsonTreeAccessors.objects(object.path("metadata"), "ownerReferences")) {
            owners.add(JsonTreeAccessors.flag(owner, "controller") ? 0 : owners.size(), KindReference.of(owner));
        }
        return List.copyOf(owners);
    }

    private static List<String> terms(GroupResource resource, JsonNode object) {
        if (!hasTerms(resource)) {
            return List.of();
        }
        JsonNode spec = (WellKnownKinds.WORKLOADS.contains(resource) ? template(object) : object).path("spec");
        JsonNode status = object.path("status");
        List<String> terms = new ArrayList<>();
        spec.path("containers").forEach(container -> terms.add(JsonTreeAccessors.text(container, "image")));
        spec.path("initContainers").forEach(container -> terms.add(JsonTreeAccessors.text(container, "image")));
        spec.path("clusterIPs").forEach(address -> terms.add(JsonTreeAccessors.scalar(address)));
        spec.path("externalIPs").forEach(address -> terms.add(JsonTreeAccessors.scalar(address)));
        spec.path("rules").forEach(rule -> terms.add(JsonTreeAccessors.text(rule, "host")));
        terms.add(JsonTreeAccessors.text(status, "podIP"));
        status.path("podIPs").forEach(address -> terms.add(JsonTreeAccessors.text(address, "ip")));
        status.path("addresses").forEach(address -> terms.add(JsonTreeAccessors.text(address, "address")));
        status.path("loadBalancer")
                .path("ingress")
                .forEach(address -> terms.add(JsonTreeAccessors.text(address, "ip")));
        return terms.stream()
                .filter(term -> !term.isEmpty())
                .map(term -> term.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    private static LabelSelector selector(GroupResource resource, JsonNode spec) {
        if (resource.equals(WellKnownKinds.SERVICES) || resource.equals(WellKnownKinds.CONTROLLERS)) {
            return spec.path("selector").isEmpty() ? null : LabelSelector.ofLabels(texts(spec.path("selector")));
        }
        if (resource.equals(WellKnownKinds.POLICIES)) {
            return spec.has("podSelector")
                    ? LabelSelector.fromObject(spec.get("podSelector"))
                    : LabelSelector.everything();
        }
        boolean selects = resource.equals(WellKnownKinds.BUDGETS) || WellKnownKinds.WORKLOADS.contains(resource);
        return selects && spec.hasNonNull("selector") ? LabelSelector.fromObject(spec.get("selector")) : null;
    }

    static Map<String, String> texts(JsonNode map) {
        Map<String, String> texts = new HashMap<>();
        map.properties().forEach(entry -> texts.put(entry.getKey(), JsonTreeAccessors.scalar(entry.getValue())));
        return Map.copyOf(texts);
    }

    /** About how many bytes it takes. */
    int weight() {
        int parts =
                2 * owners.size() + terms.size() + 2 * links.size() + (podLabels == null ? 0 : 4 * podLabels.size());
        return 550 + 80 * parts + verdict.message().length();
    }
}
