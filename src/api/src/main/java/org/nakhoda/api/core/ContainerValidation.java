package org.nakhoda.api.core;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Kubernetes' rules for a container. */
final class ContainerValidation {
    private static final List<String> PROTOCOLS = List.of("TCP", "UDP", "SCTP");
    private static final List<String> PULL_POLICIES = List.of("Always", "IfNotPresent", "Never");
    private static final int MOST_RULES = 20;
    private static final int MOST_EXIT_CODES = 255;
    private final EnvValidation env;
    private final VolumeMountValidation mounts;
    private final long gracePeriod;
    private final FieldErrors errors;

    /**
     * @param volumes the pod's volumes by name
     * @param gracePeriod the pod's, in seconds
     */
    ContainerValidation(Map<String, JsonNode> volumes, long gracePeriod, FieldErrors errors) {
        this.gracePeriod = gracePeriod;
        this.env = new EnvValidation(volumes, errors);
        this.mounts = new VolumeMountValidation(volumes, errors);
        this.errors = errors;
    }

    void validate(ObjectNode container, FieldPath path, boolean probes) {
        image(container, path);
        ValueValidation.oneOf(container, "imagePullPolicy", PULL_POLICIES, path, errors);
        ValueValidation.oneOf(
                container, "terminationMessagePolicy", List.of("File", "FallbackToLogsOnError"), path, errors);
        ports(container.path("ports"), path.child("ports"));
        env.variables(container.path("env"), path.child("env"));
        env.envFrom(container.path("envFrom"), path.child("envFrom"));
        mounts.validate(container, path);
        ResourceRequirementsValidation.requirements(container.path("resources"), path.child("resources"), errors);
        if (probes) {
            ProbeValidation.probe(container, "livenessProbe", path, errors);
            ProbeValidation.probe(container, "readinessProbe", path, errors);
            ProbeValidation.probe(container, "startupProbe", path, errors);
            ProbeValidation.lifecycle(container.path("lifecycle"), gracePeriod, path.child("lifecycle"), errors);
        } else {
            for (String field : List.of("livenessProbe", "readinessProbe", "startupProbe", "lifecycle")) {
                if (container.has(field)) {
                    errors.forbidden(
                            path.child(field), "may not be set for init containers without restartPolicy=Always");
                }
            }
        }
        SecurityContextValidation.container(container.path("securityContext"), path.child("securityContext"), errors);
        resizing(container.path("resizePolicy"), path.child("resizePolicy"));
    }

    /** Of init and main containers. */
    void restarts(ObjectNode container, FieldPath path) {
        JsonNode rules = container.path("restartPolicyRules");
        ValueValidation.oneOf(container, "restartPolicy", List.of("Always", "Never", "OnFailure"), path, errors);
        if (!rules.isEmpty() && !container.has("restartPolicy")) {
            errors.required(path.child("restartPolicy"), "must specify restartPolicy when restart rules are used");
        }
        if (rules.size() > MOST_RULES) {
            errors.tooMany(path.child("restartPolicyRules"), rules.size(), MOST_RULES);
        }
        int index = 0;
        for (JsonNode rule : rules) {
            FieldPath at = path.child("restartPolicyRules").index(index++);
            choice(rule, "action", List.of("Restart", "RestartAllContainers"), at);
            JsonNode codes = rule.path("exitCodes");
            if (!codes.isObject()) {
                errors.required(at.child("exitCodes"), "must be specified");
                continue;
            }
            choice(codes, "operator", List.of("In", "NotIn"), at.child("exitCodes"));
            if (codes.path("values").size() > MOST_EXIT_CODES) {
                errors.tooMany(
                        at.child("exitCodes", "values"), codes.path("values").size(), MOST_EXIT_CODES);
            }
        }
    }

    /** One that is left out counts as empty. */
    private void choice(JsonNode parent, String field, List<String> supported, FieldPath path) {
        String value = JsonTreeAccessors.text(parent, field);
        if (!supported.contains(value)) {
            errors.notSupported(path.child(field), StringNode.valueOf(value), supported);
        }
    }

    private void image(ObjectNode container, FieldPath path) {
        String image = JsonTreeAccessors.text(container, "image");
        if (image.isEmpty()) {
            errors.required(path.child("image"), "");
        } else if (!image.strip().equals(image)) {
            errors.invalid(path.child("image"), image, "must not have leading or trailing whitespace");
        }
    }

    private void ports(JsonNode ports, FieldPath path) {
        Set<String> names = new HashSet<>();
        int index = 0;
        for (JsonNode port : ports) {
            FieldPath at = path.index(index++);
            String name = JsonTreeAccessors.text(port, "name");
            if (!name.isEmpty()) {
                String fault = NameValidation.portName(name);
                if (fault != null) {
                    errors.invalid(at.child("name"), name, fault);
                } else if (!names.add(name)) {
                    errors.duplicate(at.child("name"), port.path("name"));
                }
            }
            if (JsonTreeAccessors.number(port, "containerPort", 0) == 0) {
                errors.required(at.child("containerPort"), "");
            } else {
                ValueValidation.port(port.path("containerPort"), at.child("containerPort"), errors);
            }
            if (JsonTreeAccessors.number(port, "hostPort", 0) != 0) {
                ValueValidation.port(port.path("hostPort"), at.child("hostPort"), errors);
            }
            ValueValidation.oneOf(port, "protocol", PROTOCOLS, at, errors);
        }
    }

    /** What happens to a container when one of its resources is resized. */
    private void resizing(JsonNode policies, FieldPath path) {
        Set<String> resources = new HashSet<>();
        int index = 0;
        for (JsonNode policy : policies) {
            FieldPath at = path.index(index++);
            if (ValueValidation.required(policy, "resourceName", at, errors)) {
                ValueValidation.oneOf(policy, "resourceName", List.of("cpu", "memory"), at, errors);
            }
            if (!resources.add(JsonTreeAccessors.text(policy, "resourceName"))) {
                errors.duplicate(at, policy.path("resourceName"));
            }
            if (ValueValidation.required(policy, "restartPolicy", at, errors)) {
                ValueValidation.oneOf(policy, "restartPolicy", List.of("NotRequired", "RestartContainer"), at, errors);
            }
        }
    }
}
