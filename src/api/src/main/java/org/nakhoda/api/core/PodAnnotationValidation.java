package org.nakhoda.api.core;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Validates the annotations of pods and pod templates to which Kubernetes gives a meaning. */
final class PodAnnotationValidation {
    static final String MIRROR = "kubernetes.io/config.mirror";
    static final String SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
    static final String CONTAINER_SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";
    static final String APPARMOR = "container.apparmor.security.beta.kubernetes.io/";

    private static final String TOLERATIONS = "scheduler.alpha.kubernetes.io/tolerations";
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";
    private static final Pattern COST = Pattern.compile("0|[1-9]\\d{0,9}|-\\d{1,10}");
    private static final String LOCALHOST = "localhost/";
    private static final Map<String, String> SECCOMP_TYPES =
            Map.of("runtime/default", "RuntimeDefault", "docker/default", "RuntimeDefault", "unconfined", "Unconfined");
    private static final Map<String, String> APPARMOR_TYPES =
            Map.of("runtime/default", "RuntimeDefault", "unconfined", "Unconfined");

    private PodAnnotationValidation() {}

    /** @param path of the annotations */
    static void validate(JsonNode pod, FieldPath path, FieldErrors errors) {
        Set<String> containers = null;
        for (Map.Entry<String, JsonNode> annotation :
                pod.path("metadata").path("annotations").properties()) {
            String key = annotation.getKey();
            String value = annotation.getValue().asString("");
            if (key.equals(MIRROR)
                    && JsonTreeAccessors.text(pod, "spec", "nodeName").isEmpty()) {
                errors.invalid(path.key(key), value, "must set spec.nodeName if mirror pod annotation is set");
            } else if (key.equals(TOLERATIONS) && !value.isEmpty()) {
                tolerations(value, path, errors);
            } else if (key.equals(DELETION_COST) && !isCost(value)) {
                errors.invalid(path.key(key), value, "must be a 32bit integer without a plus sign or leading 0s");
            } else if (key.equals(SECCOMP) || key.startsWith(CONTAINER_SECCOMP)) {
                seccomp(value, path.child(key), errors);
            } else if (key.startsWith(APPARMOR)) {
                containers = containers == null ? containerNames(pod.path("spec")) : containers;
                appArmor(key.substring(APPARMOR.length()), value, containers, path.key(key), errors);
            }
        }
    }

    private static void tolerations(String value, FieldPath path, FieldErrors errors) {
        AnnotationJson.parse(value)
                .filter(AnnotationJson::isListOfObjects)
                .ifPresentOrElse(
                        list -> TolerationValidation.validate(list, path.child(TOLERATIONS), errors),
                        () -> errors.invalid(path, TOLERATIONS, "must be a JSON list of tolerations"));
    }

    private static boolean isCost(String value) {
        if (!COST.matcher(value).matches()) {
            return false;
        }
        long cost = Long.parseLong(value);
        return cost >= Integer.MIN_VALUE && cost <= Integer.MAX_VALUE;
    }

    private static void seccomp(String value, FieldPath path, FieldErrors errors) {
        if (value.startsWith(LOCALHOST)) {
            VolumeValidation.localPath(StringNode.valueOf(value.substring(LOCALHOST.length())), path, errors);
        } else if (!SECCOMP_TYPES.containsKey(value)) {
            errors.invalid(
                    path, value, "must be a valid seccomp profile: runtime/default, unconfined or localhost/PATH");
        }
    }

    private static void appArmor(
            String container, String value, Set<String> containers, FieldPath path, FieldErrors errors) {
        if (!containers.contains(container)) {
            errors.invalid(path, container, "container not found");
        }
        if (!value.isEmpty() && !value.startsWith(LOCALHOST) && !APPARMOR_TYPES.containsKey(value)) {
            errors.invalid(
                    path, value, "must be a valid AppArmor profile: runtime/default, unconfined or localhost/NAME");
        }
    }

    private static Set<String> containerNames(JsonNode spec) {
        Set<String> names = new HashSet<>();
        for (String list : PodDefaults.CONTAINER_LISTS) {
            JsonTreeAccessors.objects(spec, list)
                    .forEach(container -> names.add(JsonTreeAccessors.text(container, "name")));
        }
        return names;
    }

    /**
     * A profile in an annotation must equal the one in the corresponding field. In a pod, a container's AppArmor annotation may
     * override the pod-level field.
     *
     * @param path of the spec
     */
    static void matchFieldsOfPod(JsonNode pod, FieldPath path, FieldErrors errors) {
        matchFields(pod, true, path, errors);
    }

    /** Like {@link #matchFieldsOfPod}, but no annotation may override the pod-level field. */
    static void matchFieldsOfTemplate(JsonNode template, FieldPath path, FieldErrors errors) {
        matchFields(template, false, path, errors);
    }

    private static void matchFields(JsonNode pod, boolean mayOverride, FieldPath path, FieldErrors errors) {
        JsonNode annotations = pod.path("metadata").path("annotations");
        if (annotations.isEmpty()) {
            return;
        }
        JsonNode spec = pod.path("spec");
        JsonNode shared = spec.path("securityContext");
        match(
                annotations.path(SECCOMP),
                SECCOMP_TYPES,
                shared.path("seccompProfile"),
                path.child("securityContext", "seccompProfile"),
                errors);
        for (String list : PodDefaults.CONTAINER_LISTS) {
            int index = 0;
            for (ObjectNode container : JsonTreeAccessors.objects(spec, list)) {
                String name = JsonTreeAccessors.text(container, "name");
                JsonNode own = container.path("securityContext");
                FieldPath at = path.child(list).index(index++).child("securityContext");
                match(
                        annotations.path(CONTAINER_SECCOMP + name),
                        SECCOMP_TYPES,
                        own.path("seccompProfile"),
                        at.child("seccompProfile"),
                        errors);
                JsonNode annotation = annotations.path(APPARMOR + name);
                boolean inherits =
                        !own.has("appArmorProfile") && !(mayOverride && namesProfile(annotation.asString("")));
                match(
                        annotation,
                        APPARMOR_TYPES,
                        (inherits ? shared : own).path("appArmorProfile"),
                        at.child("appArmorProfile"),
                        errors);
            }
        }
    }

    private static boolean namesProfile(String annotation) {
        if (!annotation.startsWith(LOCALHOST)) {
            return APPARMOR_TYPES.containsKey(annotation);
        }
        String name = annotation.substring(LOCALHOST.length());
        return !name.isEmpty() && name.equals(name.strip());
    }

    private static void match(
            JsonNode annotation, Map<String, String> types, JsonNode profile, FieldPath path, FieldErrors errors) {
        String type = JsonTreeAccessors.text(profile, "type");
        if (annotation.isMissingNode() || !SecurityContextValidation.PROFILES.contains(type)) {
            return;
        }
        String value = annotation.asString("");
        String rule = "must match the profile in the annotation, \"" + value + "\"; remove the annotation";
        if (!type.equals(value.startsWith(LOCALHOST) ? "Localhost" : types.get(value))) {
            errors.forbidden(path.child("type"), rule);
        } else if (type.equals("Localhost")
                && !value.equals(LOCALHOST + JsonTreeAccessors.text(profile, "localhostProfile"))) {
            errors.forbidden(path.child("localhostProfile"), rule);
        }
    }
}
