package org.nakhoda.api.quota;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pods and what they request and are limited to. {@code count/pods} counts all; everything else only pods that have not ended
 * and are not overdue to go.
 */
final class PodQuotaEvaluator implements QuotaEvaluator {
    static final GroupResource RESOURCE = GroupResource.core("pods");

    private static final String COUNT = ObjectCountEvaluator.nameOf(RESOURCE);
    static final String REQUESTS = "requests.";
    static final String OF_DEVICE_CLASS = "deviceclass.resource.kubernetes.io/";
    private static final String LIMITS = "limits.";
    private static final List<String> COMPUTE = List.of("cpu", "memory", "ephemeral-storage");
    private static final Set<String> NAMES = Set.of(
            COUNT,
            "pods",
            "cpu",
            "memory",
            "ephemeral-storage",
            "requests.cpu",
            "requests.memory",
            "requests.ephemeral-storage",
            "limits.cpu",
            "limits.memory",
            "limits.ephemeral-storage");
    /** Who bounds these makes every container state them. */
    private static final Set<String> DEMANDED =
            Set.of("cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

    @Override
    public boolean counts(String name) {
        return NAMES.contains(name)
                || name.startsWith("hugepages-")
                || name.startsWith("requests.hugepages-")
                || boundsExtendedResource(name);
    }

    static boolean boundsExtendedResource(String bound) {
        return bound.startsWith(REQUESTS) && extended(bound.substring(REQUESTS.length()));
    }

    /** A resource of a vendor, such as {@code nvidia.com/gpu}, or the devices of a DeviceClass. */
    private static boolean extended(String name) {
        int slash = name.indexOf('/');
        return slash > 0 && !name.substring(0, slash).endsWith("kubernetes.io") || name.startsWith(OF_DEVICE_CLASS);
    }

    @Override
    public ResourceList usage(JsonNode pod, Instant now) {
        ResourceList usage = ObjectCountEvaluator.one(COUNT);
        if (ended(pod, now)) {
            return usage;
        }
        EffectivePodResources resources = EffectivePodResources.of(pod);
        return usage.plus(compute(resources.requests(), resources.limits()));
    }

    private static boolean ended(JsonNode pod, Instant now) {
        String phase = JsonTreeAccessors.text(pod, "status", "phase");
        if (phase.equals("Succeeded") || phase.equals("Failed")) {
            return true;
        }
        JsonNode metadata = pod.path("metadata");
        String deleted = JsonTreeAccessors.text(metadata, "deletionTimestamp");
        JsonNode grace = metadata.path("deletionGracePeriodSeconds");
        if (deleted.isEmpty() || !grace.isIntegralNumber()) {
            return false;
        }
        try {
            return now.isAfter(Instant.parse(deleted).plusSeconds(grace.asLong()));
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    private static ResourceList compute(ResourceList requests, ResourceList limits) {
        Map<String, Quantity> usage = new HashMap<>();
        usage.put("pods", Quantity.of(1));
        for (String name : COMPUTE) {
            if (requests.has(name)) {
                usage.put(name, requests.get(name));
                usage.put(REQUESTS + name, requests.get(name));
            }
            if (limits.has(name)) {
                usage.put(LIMITS + name, limits.get(name));
            }
        }
        requests.asMap().forEach((name, amount) -> {
            if (name.startsWith("hugepages-")) {
                usage.put(name, amount);
                usage.put(REQUESTS + name, amount);
            } else if (extended(name)) {
                usage.put(REQUESTS + name, amount);
            }
        });
        return ResourceList.of(usage);
    }

    @Override
    public boolean changes(String subresource, JsonNode pod, JsonNode old) {
        return subresource.equals("resize") || subresource.isEmpty() && terminating(pod) != terminating(old);
    }

    private static boolean terminating(JsonNode pod) {
        return JsonTreeAccessors.number(pod.path("spec"), "activeDeadlineSeconds", -1) >= 0;
    }

    @Override
    public boolean inScope(QuotaScope scope, JsonNode pod) {
        JsonNode spec = pod.path("spec");
        return switch (scope.name()) {
            case QuotaScope.TERMINATING -> terminating(pod);
            case QuotaScope.NOT_TERMINATING -> !terminating(pod);
            case QuotaScope.BEST_EFFORT -> bestEffort(spec);
            case QuotaScope.NOT_BEST_EFFORT -> !bestEffort(spec);
            case QuotaScope.PRIORITY_CLASS -> scope.selects(JsonTreeAccessors.text(spec, "priorityClassName"));
            case QuotaScope.CROSS_NAMESPACE_POD_AFFINITY -> crossesNamespaces(spec.path("affinity"));
            default -> false;
        };
    }

    private static boolean bestEffort(JsonNode spec) {
        return EffectivePodResources.ofSpec(spec).qosClass() == QosClass.BEST_EFFORT;
    }

    private static boolean crossesNamespaces(JsonNode affinity) {
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            JsonNode rules = affinity.path(kind);
            for (JsonNode term : rules.path("requiredDuringSchedulingIgnoredDuringExecution")) {
                if (crosses(term)) {
                    return true;
                }
            }
            for (JsonNode weighted : rules.path("preferredDuringSchedulingIgnoredDuringExecution")) {
                if (crosses(weighted.path("podAffinityTerm"))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean crosses(JsonNode term) {
        return !term.path("namespaces").isEmpty()
                || term.path("namespaceSelector").isObject();
    }

    @Override
    public Optional<String> missing(Set<String> bounded, JsonNode pod) {
        JsonNode spec = pod.path("spec");
        if (EffectivePodResources.ofSpec(spec).statedAsWhole()) {
            return Optional.empty();
        }
        Map<String, Set<String>> missing = new TreeMap<>();
        for (String list : List.of("containers", "initContainers")) {
            for (ObjectNode container : JsonTreeAccessors.objects(spec, list)) {
                JsonNode resources = container.path("resources");
                ResourceList own =
                        compute(ResourceList.of(resources.path("requests")), ResourceList.of(resources.path("limits")));
                bounded.stream()
                        .filter(DEMANDED::contains)
                        .filter(name -> !own.has(name))
                        .forEach(name -> missing.computeIfAbsent(name, n -> new TreeSet<>())
                                .add(JsonTreeAccessors.text(container, "name")));
            }
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("must specify "
                        + missing.entrySet().stream()
                                .map(entry -> entry.getKey() + " for: " + String.join(",", entry.getValue()))
                                .collect(Collectors.joining("; ")));
    }
}
