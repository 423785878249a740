package org.nakhoda.apiserver.console.view;

import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.node.ObjectNode;

/** An object of the store, and its kind. */
record StoredItem(ResourceType type, StoredObject stored) {

    GroupResource resource() {
        return type.resource();
    }

    String namespace() {
        return stored.key().namespace();
    }

    String name() {
        return stored.key().name();
    }

    String uid() {
        return stored.uid();
    }

    /** As answers name an object. */
    ObjectNode reference() {
        return reference(type, namespace(), name(), uid());
    }

    static ObjectNode reference(ResourceType type, String namespace, String name, String uid) {
        return Json.object()
                .put("apiVersion", type.apiVersion())
                .put("kind", type.kind())
                .put("resource", type.resource().resource())
                .put("namespace", namespace)
                .put("name", name)
                .put("uid", uid);
    }
}
