package org.nakhoda.apiserver.admission.quota;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.quota.Quota;
import org.nakhoda.api.quota.RelatedObjects;
import org.nakhoda.apiserver.request.representation.CanonicalEncoder;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The quotas of a namespace, and the objects that usage depends on, as they are stored. */
final class QuotaObjectReader implements RelatedObjects {
    private static final WriteOrigin ORIGIN =
            new WriteOrigin("system:apiserver", "resource-quota", WriteOrigin.NO_PARENT, false);

    static final GroupResource RESOURCE = GroupResource.core("resourcequotas");

    private final ClusterStore store;
    private final ResourceType type;

    QuotaObjectReader(ClusterStore store, ResourceType type) {
        this.store = store;
        this.type = type;
    }

    /** A quota, and the state that it was read from. */
    record Read(StoredObject stored, ObjectNode tree, Quota quota) {}

    boolean any(String namespace) {
        return !store.list(RESOURCE, namespace).objects().isEmpty();
    }

    Map<String, Read> in(String namespace) {
        Map<String, Read> quotas = new LinkedHashMap<>();
        for (StoredObject stored : store.list(RESOURCE, namespace).objects()) {
            ObjectNode tree = (ObjectNode) Json.parse(stored.json());
            quotas.put(stored.key().name(), new Read(stored, tree, Quota.of(tree)));
        }
        return quotas;
    }

    /** Writes what is used by now, unless somebody else has written the quota since it was read. */
    CompletableFuture<WriteOutcome> write(Read read, Quota quota) {
        ObjectNode changed = read.tree.deepCopy();
        JsonTreeAccessors.child(changed, "status").set("used", quota.used().toJson());
        return store.commit(new Write.Update(
                read.stored.key(),
                read.stored.revision(),
                CanonicalEncoder.encode(type, changed),
                ORIGIN,
                Write.Priority.ESSENTIAL));
    }

    @Override
    public Optional<JsonNode> get(GroupResource resource, String namespace, String name) {
        return store.get(new ResourceKey(resource, namespace, name)).map(found -> Json.parse(found.json()));
    }

    @Override
    public List<JsonNode> list(GroupResource resource, String namespace) {
        return store.list(resource, namespace).objects().stream()
                .map(found -> Json.parse(found.json()))
                .toList();
    }
}
