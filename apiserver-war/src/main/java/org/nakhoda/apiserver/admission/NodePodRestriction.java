package org.nakhoda.apiserver.admission;

import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.PodReferences;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;

/** Limits what a node may do to pods: create mirror pods, and update the status of or delete those that it runs. */
final class NodePodRestriction {
    static final String MIRROR = "kubernetes.io/config.mirror";

    /** An allow list, so that a new volume type is rejected. Their Secrets and projected sources are checked separately. */
    private static final Set<String> SELF_CONTAINED_VOLUMES = Set.of(
            "awsElasticBlockStore",
            "azureDisk",
            "cephfs",
            "cinder",
            "downwardAPI",
            "emptyDir",
            "fc",
            "flexVolume",
            "flocker",
            "gcePersistentDisk",
            "gitRepo",
            "hostPath",
            "image",
            "iscsi",
            "nfs",
            "photonPersistentDisk",
            "portworxVolume",
            "projected",
            "quobyte",
            "rbd",
            "scaleIO",
            "storageos",
            "vsphereVolume");

    private final ClusterStore store;

    NodePodRestriction(ClusterStore store) {
        this.store = store;
    }

    /** @return why not, or null */
    String refusal(AdmissionRequest request, String node) {
        String quoted = "node \"" + node + "\" ";
        return switch (request.subresource()) {
            case "" ->
                switch (request.operation()) {
                    case CREATE -> mirror(request.object(), node, quoted);
                    case DELETE ->
                        runs(request.old(), node)
                                ? null
                                : quoted + "can only delete pods with spec.nodeName set to itself";
                    default ->
                        "unexpected operation \"" + request.operation() + "\", " + quoted
                                + "can only create and delete mirror pods";
                };
            case "status" -> status(request, node, quoted);
            case "eviction" ->
                runs(evicted(request), node)
                        ? null
                        : "node " + node + " can only evict pods with spec.nodeName set to itself";
            default ->
                "unexpected pod subresource \"" + request.subresource()
                        + "\", only 'status' and 'eviction' are allowed";
        };
    }

    /** The object of the request is the Eviction, so the pod comes from the store. */
    private JsonNode evicted(AdmissionRequest request) {
        GroupResource pods = request.type().resource();
        return store.get(new ResourceKey(pods, request.namespace(), request.name()))
                .map(pod -> Json.parse(pod.json()))
                .orElseThrow(() -> ApiException.notFound(pods, request.name()));
    }

    private static boolean runs(JsonNode pod, String node) {
        return JsonTreeAccessors.text(pod, "spec", "nodeName").equals(node);
    }

    private static String status(AdmissionRequest request, String node, String quoted) {
        JsonNode pod = request.object();
        JsonNode old = request.old();
        if (!runs(old, node)) {
            return quoted + "can only update pod status for pods with spec.nodeName set to itself";
        }
        if (!same(pod.path("metadata").path("labels"), old.path("metadata").path("labels"))) {
            return quoted + "cannot update labels through pod status";
        }
        String claims = "resourceClaimStatuses";
        if (!same(pod.path("status").path(claims), old.path("status").path(claims))) {
            return quoted + "cannot update resource claim statues";
        }
        String extended = "extendedResourceClaimStatus";
        return same(pod.path("status").path(extended), old.path("status").path(extended))
                ? null
                : quoted + "cannot update extended resource claim status";
    }

    /** What is empty may as well be absent. */
    static boolean same(JsonNode one, JsonNode other) {
        return one.equals(other) || JsonTreeAccessors.isEmpty(one) && JsonTreeAccessors.isEmpty(other);
    }

    private String mirror(JsonNode pod, String node, String quoted) {
        if (!pod.path("metadata").path("annotations").has(MIRROR)) {
            return "pod does not have \"" + MIRROR + "\" annotation, " + quoted + "can only create mirror pods";
        }
        if (!runs(pod, node)) {
            return quoted + "can only create pods with spec.nodeName set to itself";
        }
        String owner = owner(pod.path("metadata").path("ownerReferences"), node, quoted);
        return owner == null ? referring(pod, quoted + "can not create pods that reference ") : owner;
    }

    private String owner(JsonNode owners, String node, String quoted) {
        if (owners.size() > 1) {
            return quoted + "can only create pods with a single owner reference set to itself";
        }
        JsonNode owner = owners.path(0);
        if (!JsonTreeAccessors.text(owner, "apiVersion").equals("v1")
                || !JsonTreeAccessors.text(owner, "kind").equals("Node")
                || !JsonTreeAccessors.text(owner, "name").equals(node)) {
            return quoted + "can only create pods with an owner reference set to itself";
        }
        if (!JsonTreeAccessors.flag(owner, "controller")) {
            return quoted + "can only create pods with a controller owner reference set to itself";
        }
        if (JsonTreeAccessors.flag(owner, "blockOwnerDeletion")) {
            return quoted + "must not set blockOwnerDeletion on an owner reference";
        }
        GroupResource nodes = GroupResource.core("nodes");
        String uid = store.get(new ResourceKey(nodes, "", node))
                .map(StoredObject::uid)
                .orElseThrow(() -> ApiException.notFound(nodes, node));
        String stated = JsonTreeAccessors.text(owner, "uid");
        return stated.equals(uid) ? null : "node " + node + " UID mismatch: expected " + stated + " got " + uid;
    }

    private static String referring(JsonNode pod, String prefix) {
        PodReferences references = PodReferences.of(pod);
        if (!JsonTreeAccessors.text(pod, "spec", "serviceAccountName").isEmpty()) {
            return prefix + "a service account";
        }
        if (!references.secrets().isEmpty()) {
            return prefix + "secrets";
        }
        if (!references.configMaps().isEmpty()) {
            return prefix + "configmaps";
        }
        if (!references.claims().isEmpty()) {
            return prefix + "persistentvolumeclaims";
        }
        if (!references.resourceClaims().isEmpty()
                || !JsonTreeAccessors.isEmpty(pod.path("spec").path("resourceClaims"))) {
            return prefix + "resourceclaims";
        }
        return pod.path("spec")
                .path("volumes")
                .valueStream()
                .flatMap(NodePodRestriction::sourcesThatNeedTheApi)
                .findFirst()
                .map(source -> prefix + "API objects through a " + source)
                .orElse(null);
    }

    private static Stream<String> sourcesThatNeedTheApi(JsonNode volume) {
        Stream<String> volumes = volume.propertyNames().stream()
                .filter(field -> volume.get(field).isObject() && !SELF_CONTAINED_VOLUMES.contains(field))
                .map(field -> field + " volume");
        Stream<String> projections = volume.path("projected")
                .path("sources")
                .valueStream()
                .flatMap(source -> source.propertyNames().stream())
                .filter(field -> !field.equals("downwardAPI"))
                .map(field -> field + " projection");
        return Stream.concat(volumes, projections);
    }
}
