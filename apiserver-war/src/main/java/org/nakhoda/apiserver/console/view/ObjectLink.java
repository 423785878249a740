package org.nakhoda.apiserver.console.view;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.PodReferences;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import tools.jackson.databind.JsonNode;

/**
 * An object that another one uses, by name.
 *
 * @param namespace empty for a kind that has none
 * @param optional whether its user does well without it
 */
record ObjectLink(GroupResource resource, String namespace, String name, boolean optional) {

    /** What an object of this resource names. */
    static List<ObjectLink> of(GroupResource resource, JsonNode object) {
        String namespace = JsonTreeAccessors.text(object, "metadata", "namespace");
        JsonNode spec = object.path("spec");
        List<ObjectLink> links = new ArrayList<>();
        if (resource.equals(WellKnownKinds.PODS)) {
            ofPod(object, namespace, links);
        } else if (WellKnownKinds.WORKLOADS.contains(resource)) {
            ofPod(ObjectSummary.template(object), namespace, links);
            // the claims of ephemeral volumes are named after pods, and a template has no name
            links.removeIf(link -> link.name.startsWith("-"));
        } else if (resource.equals(WellKnownKinds.CLAIMS)) {
            links.add(needed(WellKnownKinds.VOLUMES, "", JsonTreeAccessors.text(spec, "volumeName")));
        } else if (resource.equals(WellKnownKinds.VOLUMES)) {
            JsonNode claim = spec.path("claimRef");
            links.add(new ObjectLink(
                    WellKnownKinds.CLAIMS,
                    JsonTreeAccessors.text(claim, "namespace"),
                    JsonTreeAccessors.text(claim, "name"),
                    true));
        } else if (resource.equals(WellKnownKinds.INGRESSES)) {
            spec.findValues("service")
                    .forEach(service -> links.add(
                            needed(WellKnownKinds.SERVICES, namespace, JsonTreeAccessors.text(service, "name"))));
            spec.path("tls")
                    .forEach(tls -> links.add(
                            needed(WellKnownKinds.SECRETS, namespace, JsonTreeAccessors.text(tls, "secretName"))));
        }
        return links.stream().filter(link -> !link.name.isEmpty()).distinct().toList();
    }

    private static void ofPod(JsonNode pod, String namespace, List<ObjectLink> links) {
        JsonNode spec = pod.path("spec");
        PodReferences references = PodReferences.of(pod);
        Set<String> optional = new HashSet<>();
        for (JsonNode source : spec.findParents("optional")) {
            if (JsonTreeAccessors.flag(source, "optional")) {
                optional.add(JsonTreeAccessors.text(source, source.has("secretName") ? "secretName" : "name"));
            }
        }
        new TreeSet<>(references.claims()).forEach(name -> links.add(needed(WellKnownKinds.CLAIMS, namespace, name)));
        new TreeSet<>(references.configMaps())
                .forEach(name -> links.add(
                        new ObjectLink(WellKnownKinds.CONFIG_MAPS, namespace, name, optional.contains(name))));
        new TreeSet<>(references.secrets())
                .forEach(name ->
                        links.add(new ObjectLink(WellKnownKinds.SECRETS, namespace, name, optional.contains(name))));
        String account = JsonTreeAccessors.text(spec, "serviceAccountName");
        links.add(needed(WellKnownKinds.ACCOUNTS, namespace, account.isEmpty() ? "default" : account));
        links.add(needed(WellKnownKinds.NODES, "", JsonTreeAccessors.text(spec, "nodeName")));
    }

    private static ObjectLink needed(GroupResource resource, String namespace, String name) {
        return new ObjectLink(resource, namespace, name, false);
    }

    boolean leadsTo(ResourceKey key) {
        return name.equals(key.name()) && resource.equals(key.resource()) && namespace.equals(key.namespace());
    }

    ResourceKey key() {
        return new ResourceKey(resource, namespace, name);
    }
}
