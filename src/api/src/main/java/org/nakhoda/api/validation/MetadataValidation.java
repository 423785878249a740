package org.nakhoda.api.validation;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import tools.jackson.databind.JsonNode;

/** What Kubernetes demands of every object's metadata. */
public final class MetadataValidation {
    /** All annotations of an object together, keys and values. */
    public static final int ANNOTATIONS_BYTES = 256 * 1024;

    private static final FieldPath METADATA = FieldPath.of("metadata");
    private static final List<String> IMMUTABLE =
            List.of("name", "namespace", "uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds");
    /** Only a deletion sets these. */
    private static final Set<String> OF_DELETION = Set.of("deletionTimestamp", "deletionGracePeriodSeconds");

    /** Groups of kinds whose finalizers need a domain. */
    private static final Set<String> STRICT = Set.of(
            "",
            "apps",
            "autoscaling",
            "batch",
            "certificates.k8s.io",
            "discovery.k8s.io",
            "events.k8s.io",
            "flowcontrol.apiserver.k8s.io",
            "networking.k8s.io",
            "rbac.authorization.k8s.io",
            "resource.k8s.io",
            "scheduling.k8s.io",
            "storage.k8s.io",
            "storagemigration.k8s.io");

    private static final Set<String> STANDARD_FINALIZERS = Set.of("kubernetes", "orphan", "foregroundDeletion");

    private MetadataValidation() {}

    private static String group(JsonNode object) {
        String apiVersion = object.path("apiVersion").asString("");
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    /**
     * Finalizers have a domain, so that no two controllers take the same one for theirs.
     *
     * @param old the object before an update, whose finalizers may stay; empty for a new one
     */
    public static void newFinalizers(JsonNode object, JsonNode old, FieldErrors errors) {
        if (!STRICT.contains(group(object))) {
            return;
        }
        Set<String> known = new HashSet<>(STANDARD_FINALIZERS);
        old.path("metadata").path("finalizers").forEach(finalizer -> known.add(finalizer.asString("")));
        int index = 0;
        for (JsonNode finalizer : object.path("metadata").path("finalizers")) {
            domain(finalizer, known, METADATA.child("finalizers").index(index), errors);
            index++;
        }
    }

    private static void domain(JsonNode finalizer, Set<String> known, FieldPath path, FieldErrors errors) {
        String text = finalizer.asString("");
        if (text.indexOf('/') < 0 && !known.contains(text)) {
            errors.invalid(
                    path, finalizer, "must have a domain, such as example.com/" + (text.isEmpty() ? "name" : text));
        }
    }

    /**
     * @param namespaced whether the kind lives in namespaces
     */
    public static void validate(JsonNode object, boolean namespaced, NameValidation.Rule nameRule, FieldErrors errors) {
        JsonNode metadata = object.path("metadata");
        name(metadata, nameRule, errors);
        namespace(metadata, namespaced, errors);
        description(object, errors);
    }

    /** What clients say of an object: its labels, annotations, owners and finalizers. */
    public static void description(JsonNode object, FieldErrors errors) {
        JsonNode metadata = object.path("metadata");
        labels(metadata.path("labels"), METADATA.child("labels"), errors);
        annotations(metadata.path("annotations"), METADATA.child("annotations"), errors);
        owners(metadata.path("ownerReferences"), errors);
        finalizers(metadata.path("finalizers"), errors);
    }

    /** What an update may not change. Finalizers may only go once a deletion has begun. */
    public static void validateUpdate(JsonNode object, JsonNode old, FieldErrors errors) {
        JsonNode metadata = object.path("metadata");
        JsonNode before = old.path("metadata");
        for (String field : IMMUTABLE) {
            JsonNode then = before.get(field);
            JsonNode value = metadata.get(field);
            boolean changed = then == null ? value != null && OF_DELETION.contains(field) : !then.equals(value);
            if (changed) {
                errors.invalid(METADATA.child(field), value, "field is immutable");
            }
        }
        if (before.has("deletionTimestamp")) {
            Set<String> known = new HashSet<>();
            before.path("finalizers").forEach(f -> known.add(f.asString("")));
            for (JsonNode finalizer : metadata.path("finalizers")) {
                if (!known.contains(finalizer.asString(""))) {
                    errors.forbidden(
                            METADATA.child("finalizers"),
                            "no new finalizers can be added if the object is being deleted, found new finalizer "
                                    + finalizer);
                }
            }
        }
    }

    private static void name(JsonNode metadata, NameValidation.Rule rule, FieldErrors errors) {
        String name = metadata.path("name").asString("");
        String prefix = metadata.path("generateName").asString("");
        if (!prefix.isEmpty()) {
            prefix(prefix, rule, errors);
        }
        if (name.isEmpty()) {
            if (prefix.isEmpty()) {
                errors.required(METADATA.child("name"), "name or generateName is required");
            }
            return;
        }
        String fault = rule.fault(name);
        if (fault != null) {
            errors.invalid(METADATA.child("name"), metadata.path("name"), fault);
        }
    }

    /** For kinds whose names say what they are: there is one for each object, and none can be generated. */
    public static void nameIs(JsonNode object, String expected, String rule, FieldErrors errors) {
        for (String field : List.of("name", "generateName")) {
            String name = object.path("metadata").path(field).asString("");
            if (!name.isEmpty() && !name.equals(expected)) {
                errors.invalid(METADATA.child(field), name, rule + ": \"" + expected + "\"");
            }
        }
    }

    /** What names are generated from: a dash at its end is followed by something. */
    private static void prefix(String prefix, NameValidation.Rule rule, FieldErrors errors) {
        boolean open = prefix.length() > 1 && prefix.endsWith("-");
        String fault = rule.fault(open ? prefix.substring(0, prefix.length() - 1) + "a" : prefix);
        if (fault != null) {
            errors.invalid(METADATA.child("generateName"), prefix, fault);
        }
    }

    private static void namespace(JsonNode metadata, boolean namespaced, FieldErrors errors) {
        JsonNode namespace = metadata.path("namespace");
        String text = namespace.asString("");
        if (!namespaced) {
            if (!text.isEmpty()) {
                errors.forbidden(METADATA.child("namespace"), "not allowed on this type");
            }
        } else if (text.isEmpty()) {
            errors.required(METADATA.child("namespace"), "");
        } else {
            String fault = NameValidation.label(text);
            if (fault != null) {
                errors.invalid(METADATA.child("namespace"), namespace, fault);
            }
        }
    }

    /** Labels anywhere: on objects, in templates, in selectors. */
    public static void labels(JsonNode labels, FieldPath path, FieldErrors errors) {
        for (Map.Entry<String, JsonNode> label : labels.properties()) {
            String fault = NameValidation.qualified(label.getKey());
            if (fault != null) {
                errors.invalid(path, label.getKey(), fault);
            }
            fault = NameValidation.labelValue(label.getValue().asString(""));
            if (fault != null) {
                errors.invalid(path, label.getValue(), fault);
            }
        }
    }

    public static void annotations(JsonNode annotations, FieldPath path, FieldErrors errors) {
        long total = 0;
        for (Map.Entry<String, JsonNode> annotation : annotations.properties()) {
            String fault = NameValidation.qualified(annotation.getKey().toLowerCase(java.util.Locale.ROOT));
            if (fault != null) {
                errors.invalid(path, annotation.getKey(), fault);
            }
            total += utf8Length(annotation.getKey())
                    + utf8Length(annotation.getValue().asString(""));
        }
        if (total > ANNOTATIONS_BYTES) {
            errors.tooLong(path, ANNOTATIONS_BYTES);
        }
    }

    private static long utf8Length(String text) {
        return text.length() < ANNOTATIONS_BYTES / 8 ? text.length() : text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static void owners(JsonNode owners, FieldErrors errors) {
        String controller = null;
        int index = 0;
        for (JsonNode owner : owners) {
            FieldPath path = METADATA.child("ownerReferences").index(index++);
            String apiVersion = owner.path("apiVersion").asString("");
            if (apiVersion.isEmpty() || apiVersion.startsWith("/") || apiVersion.endsWith("/")) {
                errors.invalid(path.child("apiVersion"), apiVersion, "version must not be empty");
            }
            for (String field : List.of("kind", "name", "uid")) {
                if (owner.path(field).asString("").isEmpty()) {
                    errors.invalid(path.child(field), "", "must not be empty");
                }
            }
            if (owner.path("controller").asBoolean(false)) {
                String shown = owner.path("kind").asString("") + " "
                        + owner.path("name").asString("");
                if (controller != null) {
                    errors.invalid(
                            METADATA.child("ownerReferences"),
                            owners,
                            "only one reference can have controller set to true, found both " + controller + " and "
                                    + shown);
                }
                controller = shown;
            }
        }
    }

    /**
     * A namespace's own finalizers, which must have a domain, too.
     *
     * @param path of one of them, by its position
     */
    public static void namespaceFinalizers(JsonNode finalizers, IntFunction<FieldPath> path, FieldErrors errors) {
        int index = 0;
        for (JsonNode finalizer : finalizers) {
            FieldPath at = path.apply(index++);
            String fault = NameValidation.qualified(finalizer.asString(""));
            if (fault != null) {
                errors.invalid(at, finalizer, fault);
            } else {
                domain(finalizer, STANDARD_FINALIZERS, at, errors);
            }
        }
    }

    private static void finalizers(JsonNode finalizers, FieldErrors errors) {
        boolean orphan = false;
        boolean foreground = false;
        for (JsonNode finalizer : finalizers) {
            String text = finalizer.asString("");
            String fault = NameValidation.qualified(text);
            if (fault != null) {
                errors.invalid(METADATA.child("finalizers"), finalizer, fault);
            }
            orphan |= text.equals("orphan");
            foreground |= text.equals("foregroundDeletion");
        }
        if (orphan && foreground) {
            errors.invalid(
                    METADATA.child("finalizers"), finalizers, "orphan and foregroundDeletion cannot both be set");
        }
    }
}
