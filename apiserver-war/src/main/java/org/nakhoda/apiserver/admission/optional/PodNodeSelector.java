package org.nakhoda.apiserver.admission.optional;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.configfile.ConfigFileField;
import org.nakhoda.db.store.ClusterStore;

/** Adds a namespace's node selector to its pods, and limits the selectors that they may have. */
public final class PodNodeSelector implements AdmissionPlugin {
    private static final GroupResource PODS = GroupResource.core("pods");
    private static final String ANNOTATION = "scheduler.alpha.kubernetes.io/node-selector";
    private static final String FORMAT = "must be comma-separated labels KEY=VALUE";

    private final ClusterStore store;

    /** The labels that each namespace's pods may select, and the cluster's default. */
    private final Map<String, Map<String, String>> configured = new HashMap<>();

    public PodNodeSelector(ClusterStore store, ConfigFileField config) {
        this.store = store;
        config.only(List.of("podNodeSelectorPluginConfig"));
        ConfigFileField selectors = config.get("podNodeSelectorPluginConfig");
        for (String name : selectors.value().propertyNames()) {
            labels(selectors.get(name).text()).ifPresentOrElse(labels -> configured.put(name, labels), () -> selectors
                    .get(name)
                    .fault(FORMAT));
        }
    }

    @Override
    public String name() {
        return "PodNodeSelector";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.operation() == Operation.CREATE
                && request.type().resource().equals(PODS)
                && request.subresource().isEmpty();
    }

    @Override
    public void mutate(AdmissionRequest request) {
        required(request)
                .forEach((key, value) -> JsonTreeAccessors.defaultText(
                        JsonTreeAccessors.child(JsonTreeAccessors.child(request.object(), "spec"), "nodeSelector"),
                        key,
                        value));
    }

    @Override
    public void validate(AdmissionRequest request) {
        Map<String, String> own = new HashMap<>();
        request.object()
                .path("spec")
                .path("nodeSelector")
                .properties()
                .forEach(label -> own.put(label.getKey(), label.getValue().asString("")));
        if (!own.entrySet().containsAll(required(request).entrySet())) {
            throw ApiException.forbidden(
                    PODS, request.name(), "pod node label selector conflicts with its namespace node label selector");
        }
        Map<String, String> allowed = configured.getOrDefault(request.namespace(), Map.of());
        if (!allowed.isEmpty() && !allowed.entrySet().containsAll(own.entrySet())) {
            throw ApiException.forbidden(
                    PODS, request.name(), "pod node label selector labels conflict with its namespace whitelist");
        }
    }

    private Map<String, String> required(AdmissionRequest request) {
        return store.get(new ResourceKey(GroupResource.core("namespaces"), "", request.namespace()))
                .flatMap(namespace -> Json.parse(namespace.json())
                        .path("metadata")
                        .path("annotations")
                        .optional(ANNOTATION))
                .map(selector -> labels(selector.asString(""))
                        .orElseThrow(() -> ApiException.forbidden(
                                PODS, request.name(), "the namespace's annotation " + ANNOTATION + " " + FORMAT)))
                .orElse(configured.getOrDefault("clusterDefaultNodeSelector", Map.of()));
    }

    private static Optional<Map<String, String>> labels(String selector) {
        Map<String, String> labels = new HashMap<>();
        for (String item : selector.isBlank() ? new String[0] : selector.split(",", -1)) {
            String[] sides = item.split("=", -1);
            if (sides.length != 2
                    || NameValidation.qualified(sides[0].strip()) != null
                    || NameValidation.labelValue(sides[1].strip()) != null) {
                return Optional.empty();
            }
            labels.put(sides[0].strip(), sides[1].strip());
        }
        return Optional.of(labels);
    }
}
