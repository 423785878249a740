package org.nakhoda.apiserver.admission.podsecurity;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds pods to the standards that their namespace's labels name: refuses pods, warns who writes pods or workloads, and
 * tells the audit log of both. A namespace that becomes stricter keeps its pods; its writer is told
 * which of them would be refused now.
 */
public final class PodSecurity implements AdmissionPlugin {
    private static final GroupResource NAMESPACES = GroupResource.core("namespaces");
    private static final GroupResource PODS = GroupResource.core("pods");
    /** Where workloads keep the template of their pods. */
    private static final Map<GroupResource, String> TEMPLATES = Map.of(
            GroupResource.core("podtemplates"),
            "/template",
            GroupResource.core("replicationcontrollers"),
            "/spec/template",
            new GroupResource("apps", "replicasets"),
            "/spec/template",
            new GroupResource("apps", "deployments"),
            "/spec/template",
            new GroupResource("apps", "statefulsets"),
            "/spec/template",
            new GroupResource("apps", "daemonsets"),
            "/spec/template",
            new GroupResource("batch", "jobs"),
            "/spec/template",
            new GroupResource("batch", "cronjobs"),
            "/spec/jobTemplate/spec/template");
    /** By these a pod's specification cannot become another one. */
    private static final Set<String> HARMLESS = Set.of("binding", "eviction", "status");

    private static final String SECCOMP_OF_POD = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String SECCOMP_OF_CONTAINER = "container.seccomp.security.alpha.kubernetes.io/";
    private static final int MOST_PODS = 3000;

    private final ClusterStore store;
    private final PodSecurityConfiguration config;

    public PodSecurity(ClusterStore store, PodSecurityConfiguration config) {
        this.config = config;
        this.store = store;
    }

    @Override
    public String name() {
        return "PodSecurity";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        if (request.operation() != Operation.CREATE && request.operation() != Operation.UPDATE) {
            return false;
        }
        GroupResource resource = request.type().resource();
        if (resource.equals(PODS)) {
            return !HARMLESS.contains(request.subresource());
        }
        return request.subresource().isEmpty() && (resource.equals(NAMESPACES) || TEMPLATES.containsKey(resource));
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (request.type().resource().equals(NAMESPACES)) {
            checkNamespace(request);
            return;
        }
        boolean isPod = request.type().resource().equals(PODS);
        JsonNode template = isPod
                ? request.object()
                : request.object().at(TEMPLATES.get(request.type().resource()));
        Optional<String> exemption =
                config.exemption(request.namespace(), request.user().name(), template);
        if (exemption.isPresent()) {
            request.context().audit().annotate(NamespacePolicy.PREFIX + "exempt", exemption.get());
            return;
        }
        NamespacePolicy policy = config.policy(store.get(new ResourceKey(NAMESPACES, "", request.namespace()))
                .map(StoredObject::labels)
                .orElse(Map.of()));
        if (isPod) {
            checkPod(request, policy);
        } else if (!policy.warn().checksNothing() || audits(request, policy)) {
            if (template.isObject()) {
                PodUnderCheck pod = PodUnderCheck.of(template);
                audit(request, policy, pod);
                warn(request, policy, pod);
            }
        }
    }

    private static void checkPod(AdmissionRequest request, NamespacePolicy policy) {
        if (policy.enforce().checksNothing() && policy.warn().checksNothing() && !audits(request, policy)) {
            noteEnforced(request, policy);
            return;
        }
        if (request.operation() == Operation.UPDATE && !significant(request.object(), request.old())) {
            return;
        }
        PodUnderCheck pod = PodUnderCheck.of(request.object());
        noteEnforced(request, policy);
        audit(request, policy, pod);
        Optional<Violations> violations = policy.enforce().violations(pod);
        if (violations.isPresent()) {
            throw ApiException.forbidden(
                    PODS,
                    request.name(),
                    "violates PodSecurity \"" + policy.enforce() + "\": "
                            + violations.get().details());
        }
        warn(request, policy, pod);
    }

    private static void noteEnforced(AdmissionRequest request, NamespacePolicy policy) {
        AuditTrail trail = request.context().audit();
        if (trail.kept()) {
            trail.annotate(
                    NamespacePolicy.PREFIX + "enforce-policy", policy.enforce().toString());
        }
    }

    private static boolean audits(AdmissionRequest request, NamespacePolicy policy) {
        return !policy.audit().checksNothing() && request.context().audit().kept();
    }

    private static void audit(AdmissionRequest request, NamespacePolicy policy, PodUnderCheck pod) {
        if (audits(request, policy)) {
            AuditTrail trail = request.context().audit();
            objection(policy.audit(), pod)
                    .ifPresent(text -> trail.annotate(NamespacePolicy.PREFIX + "audit-violations", text));
        }
    }

    private static Optional<String> objection(VersionedSecurityLevel standard, PodUnderCheck pod) {
        return standard.violations(pod)
                .map(violations -> "would violate PodSecurity \"" + standard + "\": " + violations.details());
    }

    private static void warn(AdmissionRequest request, NamespacePolicy policy, PodUnderCheck pod) {
        objection(policy.warn(), pod).ifPresent(text -> say(request, text));
    }

    /** An update that is tried again says it once. */
    private static void say(AdmissionRequest request, String warning) {
        if (!request.warnings().contains(warning)) {
            request.warnings().add(warning);
        }
    }

    /** Whether something changes that a check may read: images, annotations that were profiles once, and who is there. */
    private static boolean significant(JsonNode pod, JsonNode old) {
        JsonNode annotations = pod.path("metadata").path("annotations");
        JsonNode before = old.path("metadata").path("annotations");
        if (!same(annotations, before, SECCOMP_OF_POD)) {
            return true;
        }
        for (String list : List.of("containers", "initContainers", "ephemeralContainers")) {
            Map<String, String> images = images(old.path("spec").path(list));
            if (images.size() > pod.path("spec").path(list).size()) {
                return true;
            }
            for (ObjectNode container : JsonTreeAccessors.objects(pod.path("spec"), list)) {
                String name = JsonTreeAccessors.text(container, "name");
                if (!Objects.equals(images.get(name), JsonTreeAccessors.text(container, "image"))
                        || !same(annotations, before, SECCOMP_OF_CONTAINER + name)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean same(JsonNode annotations, JsonNode before, String key) {
        return annotations.path(key).equals(before.path(key));
    }

    private static Map<String, String> images(JsonNode containers) {
        Map<String, String> images = new HashMap<>();
        for (ObjectNode container : JsonTreeAccessors.objects(containers)) {
            images.put(JsonTreeAccessors.text(container, "name"), JsonTreeAccessors.text(container, "image"));
        }
        return images;
    }

    private void checkNamespace(AdmissionRequest request) {
        NamespacePolicy policy = config.policy(labels(request.object()));
        NamespacePolicy before = config.policy(request.old() == null ? Map.of() : labels(request.old()));
        if (!policy.faults().isEmpty() && !policy.faults().equals(before.faults())) {
            throw ApiException.invalid("", "Namespace", request.name(), policy.faults());
        }
        if (config.exemptsNamespace(request.name())) {
            if (!policy.equals(before)) {
                say(
                        request,
                        "namespace \"" + request.name()
                                + "\" is exempt from Pod Security, and its labels have no effect");
            }
            return;
        }
        VersionedSecurityLevel enforce = policy.enforce();
        boolean stricter = !enforce.equals(before.enforce())
                && !enforce.checksNothing()
                && !(enforce.minor() == before.enforce().minor()
                        && enforce.level().compareTo(before.enforce().level()) <= 0);
        if (request.operation() == Operation.UPDATE && stricter) {
            tellOfPods(request, enforce);
        }
    }

    private static Map<String, String> labels(JsonNode namespace) {
        Map<String, String> labels = new HashMap<>();
        namespace
                .path("metadata")
                .path("labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asString("")));
        return labels;
    }

    /** The pods that a stricter namespace would refuse now, those of one fault together. */
    private void tellOfPods(AdmissionRequest request, VersionedSecurityLevel enforce) {
        List<StoredObject> pods = store.list(PODS, request.name()).objects();
        Map<String, Integer> counts = new HashMap<>();
        Map<String, String> first = new HashMap<>();
        for (StoredObject stored : pods.subList(0, Math.min(MOST_PODS, pods.size()))) {
            JsonNode pod = Json.parse(stored.json());
            if (config.exemptsRuntimeClass(pod)) {
                continue;
            }
            enforce.violations(PodUnderCheck.of(pod)).ifPresent(violations -> {
                counts.merge(violations.reasons(), 1, Integer::sum);
                first.putIfAbsent(violations.reasons(), stored.key().name());
            });
        }
        if (pods.size() > MOST_PODS) {
            say(
                    request,
                    "new PodSecurity enforce level only checked against the first " + MOST_PODS + " of " + pods.size()
                            + " existing pods");
        }
        if (counts.isEmpty()) {
            return;
        }
        say(
                request,
                "existing pods in namespace \"" + request.name() + "\" violate the new PodSecurity enforce level \""
                        + enforce + "\"");
        Map<String, String> lines = new TreeMap<>();
        counts.forEach((reasons, count) -> lines.put(first.get(reasons) + others(count - 1) + ": " + reasons, reasons));
        lines.keySet().forEach(line -> say(request, line));
    }

    private static String others(int count) {
        return count == 0 ? "" : " (and " + count + " other pod" + (count == 1 ? ")" : "s)");
    }
}
