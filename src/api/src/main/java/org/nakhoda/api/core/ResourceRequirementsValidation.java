package org.nakhoda.api.core;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.quantity.InvalidQuantityException;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Requests and limits, and other lists of named amounts. */
public final class ResourceRequirementsValidation {
    private static final Set<String> STANDARD = Set.of("cpu", "memory", "ephemeral-storage", "storage");
    private static final List<String> POD_LEVEL = List.of("cpu", "hugepages-", "memory");

    private ResourceRequirementsValidation() {}

    /** A container's or a pod's requests and limits. */
    static void requirements(JsonNode resources, FieldPath path, FieldErrors errors) {
        JsonNode limits = resources.path("limits");
        JsonNode requests = resources.path("requests");
        containerAmounts(limits, path.child("limits"), errors);
        containerAmounts(requests, path.child("requests"), errors);
        for (Map.Entry<String, JsonNode> request : requests.properties()) {
            Quantity asked = quantity(request.getValue());
            Quantity limit = quantity(limits.path(request.getKey()));
            boolean overcommit =
                    request.getKey().indexOf('/') < 0 && !request.getKey().startsWith("hugepages-");
            if (asked == null) {
                continue;
            }
            if (limit != null && asked.compareTo(limit) > 0) {
                errors.invalid(
                        path.child("requests"),
                        asked.toString(),
                        "must be less than or equal to " + request.getKey() + " limit of " + limit);
            } else if (!overcommit && (limit == null || !limit.equals(asked))) {
                errors.invalid(
                        path.child("requests"),
                        asked.toString(),
                        "must be equal to " + request.getKey() + " limit" + (limit == null ? "" : " of " + limit));
            }
        }
    }

    /** What a pod asks for as a whole: at least what its containers ask for together. */
    static void podLevel(JsonNode spec, FieldPath path, FieldErrors errors) {
        JsonNode resources = spec.path("resources");
        if (!resources.isObject()) {
            return;
        }
        FieldPath at = path.child("resources");
        requirements(resources, at, errors);
        for (String amounts : List.of("limits", "requests")) {
            for (String name : resources.path(amounts).propertyNames()) {
                if (!EffectivePodResources.ofWholePod(name)) {
                    errors.notSupported(
                            at.child(amounts).key(name), JsonNodeFactory.instance.stringNode(name), POD_LEVEL);
                }
            }
        }
        EffectivePodResources asked = EffectivePodResources.ofSpec(spec);
        covers(resources.path("requests"), asked.containerRequests(), at, "requests", errors);
        covers(
                resources.path("limits"),
                asked.containerLimits().only(name -> name.startsWith("hugepages-")),
                at,
                "limits",
                errors);
        for (int i = 0; i < spec.path("containers").size(); i++) {
            JsonNode limits = spec.path("containers").path(i).path("resources").path("limits");
            for (Map.Entry<String, JsonNode> limit : limits.properties()) {
                Quantity own = quantity(limit.getValue());
                Quantity whole = quantity(resources.path("limits").path(limit.getKey()));
                if (own != null && whole != null && own.compareTo(whole) > 0) {
                    errors.invalid(
                            at.child("containers").index(i).key(limit.getKey()).child("limits"),
                            own.toString(),
                            "must be less than or equal to pod limits of " + whole);
                }
            }
        }
    }

    private static void covers(
            JsonNode stated, ResourceList together, FieldPath resources, String amounts, FieldErrors errors) {
        for (Map.Entry<String, Quantity> asked : together.asMap().entrySet()) {
            Quantity whole = quantity(stated.path(asked.getKey()));
            if (whole != null && whole.compareTo(asked.getValue()) < 0) {
                errors.invalid(
                        resources.child(amounts).key(asked.getKey()),
                        whole.toString(),
                        "must be greater than or equal to aggregate container " + amounts + " of " + asked.getValue());
            }
        }
    }

    /** What a container may ask for, and how much. */
    public static void containerAmounts(JsonNode amounts, FieldPath path, FieldErrors errors) {
        amounts(amounts, path, errors);
        for (String name : amounts.propertyNames()) {
            String fault = containerFault(name);
            if (fault != null) {
                errors.invalid(path.key(name), name, fault);
            }
        }
    }

    /** Null if a container may ask for {@code name}, else why not. */
    static String containerFault(String name) {
        boolean plain = name.indexOf('/') < 0;
        boolean known = STANDARD.contains(name) && !name.equals("storage") || name.startsWith("hugepages-");
        return plain && !known ? "must be a standard resource for containers" : null;
    }

    /** Names that are qualified and amounts that are not negative. */
    public static void amounts(JsonNode amounts, FieldPath path, FieldErrors errors) {
        for (Map.Entry<String, JsonNode> entry : amounts.properties()) {
            FieldPath at = path.key(entry.getKey());
            String fault = NameValidation.qualified(entry.getKey());
            if (fault != null) {
                errors.invalid(at, entry.getKey(), fault);
            }
            notNegative(entry.getValue(), at, errors);
        }
    }

    /** An entry of a node's capacity or allocatable resources. Pods and extended resources are counted in whole units. */
    static void nodeAmount(String resource, JsonNode value, FieldPath path, FieldErrors errors) {
        notNegative(value, path, errors);
        boolean counted = resource.equals("pods") || resource.contains("/") && !resource.contains("kubernetes.io/");
        Quantity amount = quantity(value);
        if (counted && amount != null && amount.milliValue() % 1000 != 0) {
            errors.invalid(path, value, "must be an integer");
        }
    }

    private static void notNegative(JsonNode value, FieldPath path, FieldErrors errors) {
        Quantity amount = quantity(value);
        if (amount == null) {
            errors.invalid(path, value, "must be a quantity such as 100m or 1Gi");
        } else if (amount.signum() < 0) {
            errors.invalid(path, value, "must be greater than or equal to 0");
        }
    }

    /** Kubernetes keeps no amounts finer than a thousandth. */
    static void roundUp(JsonNode amounts) {
        for (Map.Entry<String, JsonNode> amount : amounts.properties()) {
            String text = amount.getValue().asString("");
            if (text.endsWith("u") || text.endsWith("n")) {
                amount.setValue(JsonNodeFactory.instance.stringNode(
                        Quantity.parse(text).roundUpToMilli().toString()));
            }
        }
    }

    /** Null if absent or unreadable. */
    public static Quantity quantity(JsonNode value) {
        if (value.isMissingNode()) {
            return null;
        }
        try {
            return Quantity.parse(JsonTreeAccessors.scalar(value));
        } catch (InvalidQuantityException e) {
            return null;
        }
    }
}
