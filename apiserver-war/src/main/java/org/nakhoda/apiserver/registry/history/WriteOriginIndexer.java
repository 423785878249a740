package org.nakhoda.apiserver.registry.history;

import java.util.List;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.config.backup.WriteOrigin;
import tools.jackson.databind.JsonNode;

/** What a write leaves in the history beside its document, so that it is found without reading that. On every write's way. */
public final class WriteOriginIndexer {
    static final GroupResource EVENTS = GroupResource.core("events");

    private static final GroupResource NODES = GroupResource.core("nodes");
    private static final GroupResource SECRETS = GroupResource.core("secrets");
    private static final String COORDINATION = "coordination.k8s.io";

    private final Catalogue catalogue;
    private final ResourceType type;
    private final String user;
    private final String manager;

    /** @param type in whose shape the objects are */
    public WriteOriginIndexer(Catalogue catalogue, ResourceType type, String user, String manager) {
        this.catalogue = catalogue;
        this.type = type;
        this.user = user;
        this.manager = manager;
    }

    public WriteOrigin ofChange(JsonNode old, JsonNode object) {
        GroupResource resource = type.storageResource();
        boolean beats = resource.group().equals(COORDINATION) || resource.equals(NODES);
        return beats && isHeartbeat(resource, FieldChange.between(old, object)) ? routine() : of(object);
    }

    /** An Event ends by its age. */
    public WriteOrigin ofDeletion(JsonNode object) {
        return type.storageResource().equals(EVENTS) ? routine() : of(object);
    }

    /** Whether somebody only says to be still there. */
    static boolean isHeartbeat(GroupResource resource, List<FieldChange> changes) {
        if (resource.group().equals(COORDINATION)) {
            return changes.stream().allMatch(change -> change.path().equals("spec.renewTime"));
        }
        // a node's time has whole seconds, so that two beats may be the same
        return (resource.equals(NODES) || !changes.isEmpty())
                && changes.stream()
                        .allMatch(change -> change.ofStatus() && change.path().endsWith(".lastHeartbeatTime"));
    }

    /** The console keeps its sessions and tickets as Secrets, and renews them as long as somebody looks at it. */
    private boolean isOfLogin(JsonNode object) {
        return type.storageResource().equals(SECRETS)
                && object.path("type").asString("").startsWith("nakhoda.org/console-")
                && object.path("metadata").path("namespace").asString("").equals("kube-system");
    }

    private WriteOrigin routine() {
        return new WriteOrigin(user, manager, WriteOrigin.NO_PARENT, true);
    }

    /** Of a creation, or of a change that is no heartbeat. */
    public WriteOrigin of(JsonNode object) {
        if (isOfLogin(object)) {
            return routine();
        }
        JsonNode parent = type.storageResource().equals(EVENTS)
                ? object.path(object.has("regarding") ? "regarding" : "involvedObject")
                : owner(object.path("metadata").path("ownerReferences"));
        if (parent.isEmpty()) {
            return new WriteOrigin(user, manager, WriteOrigin.NO_PARENT, false);
        }
        String namespace = object.path("metadata").path("namespace").asString("");
        return new WriteOrigin(
                user,
                manager,
                ReferencedObjectName.by(parent, namespace, catalogue).asParent(),
                false);
    }

    /** The controller, else the first. */
    private static JsonNode owner(JsonNode references) {
        for (JsonNode reference : references) {
            if (reference.path("controller").asBoolean(false)) {
                return reference;
            }
        }
        return references.path(0);
    }
}
