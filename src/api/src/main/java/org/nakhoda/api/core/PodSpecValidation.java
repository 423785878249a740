package org.nakhoda.api.core;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Kubernetes' rules for a pod's specification, in a pod and in a workload's template. */
public final class PodSpecValidation {
    private static final int LONGEST_HOST_NAME = 64;
    private static final List<String> DNS_POLICIES =
            List.of("ClusterFirst", "ClusterFirstWithHostNet", "Default", "None");

    private static final List<String> NOT_EPHEMERAL = List.of(
            "ports", "livenessProbe", "readinessProbe", "startupProbe", "lifecycle", "resources", "resizePolicy");
    private static final String NOT_EPHEMERAL_RULE = "cannot be set for an Ephemeral Container";
    private static final int DEFAULT_GRACE_PERIOD = 30;
    private static final int MOST_NAMESERVERS = 3;
    private static final int MOST_SEARCHES = 32;
    private static final int MOST_SEARCH_CHARACTERS = 2048;

    private final JsonNode spec;
    private final FieldPath path;
    private final FieldErrors errors;

    private PodSpecValidation(JsonNode spec, FieldPath path, FieldErrors errors) {
        this.spec = spec;
        this.path = path;
        this.errors = errors;
    }

    static void validate(JsonNode spec, FieldPath path, FieldErrors errors) {
        new PodSpecValidation(spec, path, errors).run();
    }

    /**
     * A workload's template: its labels, its pod, and which restart policies the workload allows.
     *
     * @param restartPolicies in the order of messages
     */
    public static void validateTemplate(
            JsonNode template, List<String> restartPolicies, FieldPath path, FieldErrors errors) {
        JsonNode metadata = template.path("metadata");
        MetadataValidation.labels(metadata.path("labels"), path.child("labels"), errors);
        MetadataValidation.annotations(metadata.path("annotations"), path.child("annotations"), errors);
        PodAnnotationValidation.validate(template, path.child("annotations"), errors);
        validate(template.path("spec"), path.child("spec"), errors);
        PodAnnotationValidation.matchFieldsOfTemplate(template, path.child("spec"), errors);
        JsonNode policy = template.path("spec").path("restartPolicy");
        if (!policy.isMissingNode() && !restartPolicies.contains(policy.asString(""))) {
            errors.notSupported(path.child("spec", "restartPolicy"), policy, restartPolicies);
        }
        if (!JsonTreeAccessors.isEmpty(template.path("spec").path("ephemeralContainers"))) {
            errors.forbidden(
                    path.child("spec", "ephemeralContainers"), "ephemeral containers not allowed in pod template");
        }
    }

    /** @param workload the kind whose pods run until they are told to stop */
    public static void noDeadline(JsonNode template, String workload, FieldPath path, FieldErrors errors) {
        if (template.path("spec").has("activeDeadlineSeconds")) {
            errors.forbidden(
                    path.child("spec", "activeDeadlineSeconds"),
                    "activeDeadlineSeconds in " + workload + " is not Supported");
        }
    }

    private void run() {
        Map<String, JsonNode> volumes = VolumeValidation.validate(spec.path("volumes"), path.child("volumes"), errors);
        long gracePeriod = JsonTreeAccessors.number(spec, "terminationGracePeriodSeconds", DEFAULT_GRACE_PERIOD);
        containers(new ContainerValidation(volumes, gracePeriod < 0 ? 1 : gracePeriod, errors));
        ValueValidation.oneOf(spec, "restartPolicy", List.of("Always", "OnFailure", "Never"), path, errors);
        ValueValidation.oneOf(spec, "dnsPolicy", DNS_POLICIES, path, errors);
        ValueValidation.within(spec, "activeDeadlineSeconds", 1, Integer.MAX_VALUE, path, errors);
        name("nodeName", NameValidation::subdomain);
        name("serviceAccountName", NameValidation::subdomain);
        name("schedulerName", NameValidation::qualified);
        name("hostname", NameValidation::label);
        name("subdomain", NameValidation::label);
        hostnameOverride();
        name("priorityClassName", NameValidation::subdomain);
        name("runtimeClassName", NameValidation::subdomain);
        ValueValidation.oneOf(spec, "preemptionPolicy", List.of("Never", "PreemptLowerPriority"), path, errors);
        ResourceRequirementsValidation.amounts(spec.path("overhead"), path.child("overhead"), errors);
        gates("readinessGates", "conditionType");
        gates("schedulingGates", "name");
        MetadataValidation.labels(spec.path("nodeSelector"), path.child("nodeSelector"), errors);
        TolerationValidation.validate(spec.path("tolerations"), path.child("tolerations"), errors);
        AffinityValidation.validate(spec.path("affinity"), path.child("affinity"), errors);
        TopologySpreadValidation.validate(
                spec.path("topologySpreadConstraints"), path.child("topologySpreadConstraints"), errors);
        dns(spec.path("dnsConfig"), path.child("dnsConfig"));
        hostAliases();
        SecurityContextValidation.pod(spec, path, errors);
        ResourceRequirementsValidation.podLevel(spec, path, errors);
    }

    private void hostnameOverride() {
        if (!spec.hasNonNull("hostnameOverride")) {
            return;
        }
        FieldPath at = path.child("hostnameOverride");
        for (String rival : List.of("setHostnameAsFQDN", "hostNetwork")) {
            if (spec.path(rival).asBoolean(false)) {
                errors.forbidden(at, "may not be specified when " + rival + " is true");
            }
        }
        String name = JsonTreeAccessors.text(spec, "hostnameOverride");
        if (name.length() > LONGEST_HOST_NAME) {
            errors.tooLong(at, LONGEST_HOST_NAME);
        }
        String fault = NameValidation.subdomain(name);
        if (fault != null) {
            errors.invalid(at, name, fault);
        }
    }

    /** Names that conditions and controllers give to gates. */
    private void gates(String list, String field) {
        Set<String> seen = new HashSet<>();
        int index = 0;
        for (ObjectNode gate : JsonTreeAccessors.objects(spec, list)) {
            FieldPath at = path.child(list).index(index++);
            String name = JsonTreeAccessors.text(gate, field);
            String fault = NameValidation.qualified(name);
            boolean readiness = list.equals("readinessGates");
            if (fault != null) {
                errors.invalid(readiness ? at.child(field) : at, name, fault);
            } else if (!seen.add(name) && !readiness) {
                errors.duplicate(at, gate.path(field));
            }
        }
    }

    private void name(String field, NameValidation.Rule rule) {
        String value = JsonTreeAccessors.text(spec, field);
        String fault = value.isEmpty() ? null : rule.fault(value);
        if (fault != null) {
            errors.invalid(path.child(field), value, fault);
        }
    }

    private void containers(ContainerValidation validation) {
        if (JsonTreeAccessors.isEmpty(spec.path("containers"))) {
            errors.required(path.child("containers"), "");
        }
        Set<String> names = new HashSet<>();
        for (String list : List.of("containers", "initContainers", "ephemeralContainers")) {
            int index = 0;
            for (ObjectNode container : JsonTreeAccessors.objects(spec, list)) {
                FieldPath at = path.child(list).index(index++);
                String name = JsonTreeAccessors.text(container, "name");
                if (name.isEmpty()) {
                    errors.required(at.child("name"), "");
                } else {
                    String fault = NameValidation.label(name);
                    if (fault != null) {
                        errors.invalid(at.child("name"), name, fault);
                    } else if (!names.add(name)) {
                        errors.duplicate(at.child("name"), container.path("name"));
                    }
                }
                if (list.equals("ephemeralContainers")) {
                    ephemeral(container, at);
                    validation.validate(container, at, true);
                    continue;
                }
                boolean probes = list.equals("containers")
                        || list.equals("initContainers")
                                && JsonTreeAccessors.text(container, "restartPolicy")
                                        .equals("Always");
                validation.validate(container, at, probes);
                validation.restarts(container, at);
            }
        }
        for (String list : List.of("containers", "initContainers")) {
            conflicts(list);
        }
        if (JsonTreeAccessors.flag(spec, "hostNetwork")) {
            hostPorts();
        }
    }

    /** A container for a look at others: it is asked for nothing that outlives the look. */
    private void ephemeral(ObjectNode container, FieldPath at) {
        for (String field : NOT_EPHEMERAL) {
            if (container.has(field) && !container.path(field).isEmpty()) {
                errors.forbidden(at.child(field), NOT_EPHEMERAL_RULE);
            }
        }
        if (container.has("restartPolicy")) {
            errors.forbidden(at.child("restartPolicy"), NOT_EPHEMERAL_RULE);
        }
        int index = 0;
        for (ObjectNode mount : JsonTreeAccessors.objects(container, "volumeMounts")) {
            FieldPath one = at.child("volumeMounts").index(index++);
            for (String field : List.of("subPath", "subPathExpr")) {
                if (!JsonTreeAccessors.text(mount, field).isEmpty()) {
                    errors.forbidden(one.child(field), NOT_EPHEMERAL_RULE);
                }
            }
        }
        String target = JsonTreeAccessors.text(container, "targetContainerName");
        boolean known = target.isEmpty();
        for (String list : List.of("containers", "initContainers")) {
            for (ObjectNode other : JsonTreeAccessors.objects(spec, list)) {
                known |= JsonTreeAccessors.text(other, "name").equals(target);
            }
        }
        if (!known) {
            errors.notFound(at.child("targetContainerName"), container.path("targetContainerName"));
        }
    }

    /** Two containers cannot have the same port of the host. */
    private void conflicts(String list) {
        Set<String> taken = new HashSet<>();
        int index = 0;
        for (ObjectNode container : JsonTreeAccessors.objects(spec, list)) {
            FieldPath at = path.child(list).index(index++).child("ports");
            int position = 0;
            for (ObjectNode port : JsonTreeAccessors.objects(container, "ports")) {
                FieldPath one = at.index(position++).child("hostPort");
                String protocol = JsonTreeAccessors.text(port, "protocol");
                long number = JsonTreeAccessors.number(port, "hostPort", 0);
                String shown = (protocol.isEmpty() ? "TCP" : protocol) + "/" + JsonTreeAccessors.text(port, "hostIP")
                        + "/" + number;
                if (number != 0 && !taken.add(shown)) {
                    errors.duplicate(one, port.stringNode(shown));
                }
            }
        }
    }

    /** On the host's network a container port is a host port, whatever else was said. */
    private void hostPorts() {
        int container = 0;
        for (ObjectNode one : JsonTreeAccessors.objects(spec, "containers")) {
            int index = 0;
            for (ObjectNode port : JsonTreeAccessors.objects(one, "ports")) {
                long host = JsonTreeAccessors.number(port, "hostPort", 0);
                if (host != 0 && host != JsonTreeAccessors.number(port, "containerPort", 0)) {
                    errors.invalid(
                            path.child("containers")
                                    .index(container)
                                    .child("ports")
                                    .index(index)
                                    .child("hostPort"),
                            port.path("hostPort"),
                            "must match `containerPort` when `hostNetwork` is true");
                }
                index++;
            }
            container++;
        }
    }

    private void dns(JsonNode config, FieldPath at) {
        if (JsonTreeAccessors.text(spec, "dnsPolicy").equals("None")) {
            if (!config.isObject()) {
                errors.required(at, "must provide `dnsConfig` when `dnsPolicy` is None");
            } else if (JsonTreeAccessors.isEmpty(config.path("nameservers"))) {
                errors.required(
                        at.child("nameservers"), "must provide at least one DNS nameserver when `dnsPolicy` is None");
            }
        }
        if (config.path("nameservers").size() > MOST_NAMESERVERS) {
            errors.invalid(
                    at.child("nameservers"),
                    config.path("nameservers"),
                    "must not have more than " + MOST_NAMESERVERS + " nameservers");
        }
        int index = 0;
        for (JsonNode server : config.path("nameservers")) {
            IpFieldValidation.address(
                    server.asString(""), at.child("nameservers").index(index++), errors);
        }
        searches(config.path("searches"), at.child("searches"));
        index = 0;
        for (ObjectNode option : JsonTreeAccessors.objects(config, "options")) {
            if (JsonTreeAccessors.text(option, "name").isEmpty()) {
                errors.required(at.child("options").index(index), "must not be empty");
            }
            index++;
        }
    }

    private void searches(JsonNode searches, FieldPath at) {
        if (searches.size() > MOST_SEARCHES) {
            errors.invalid(at, searches, "must not have more than " + MOST_SEARCHES + " search paths");
        }
        int index = 0;
        int total = Math.max(0, searches.size() - 1);
        for (JsonNode search : searches) {
            String text = search.asString("");
            total += text.length();
            String plain = text.endsWith(".") && text.length() > 1 ? text.substring(0, text.length() - 1) : text;
            String fault = text.equals(".") ? null : NameValidation.subdomain(plain.replace('_', 'x'));
            if (fault != null) {
                errors.invalid(at.index(index), search, fault);
            }
            index++;
        }
        if (total > MOST_SEARCH_CHARACTERS) {
            errors.invalid(
                    at,
                    searches,
                    "must not have more than " + MOST_SEARCH_CHARACTERS
                            + " characters (including spaces) in the search list");
        }
    }

    private void hostAliases() {
        int index = 0;
        for (ObjectNode alias : JsonTreeAccessors.objects(spec, "hostAliases")) {
            FieldPath at = path.child("hostAliases").index(index++);
            IpFieldValidation.address(JsonTreeAccessors.text(alias, "ip"), at.child("ip"), errors);
            int name = 0;
            for (JsonNode hostname : alias.path("hostnames")) {
                String fault = NameValidation.subdomain(hostname.asString(""));
                if (fault != null) {
                    errors.invalid(at.child("hostnames").index(name), hostname, fault);
                }
                name++;
            }
        }
    }
}
