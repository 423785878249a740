package org.nakhoda.db.store;

import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;

/**
 * Who is charged for an object's memory and history: its namespace, or its resource if it is cluster-scoped. So a node that
 * floods the cluster with certificate requests pays with those, as a team pays with its namespace.
 *
 * @param namespace empty for a cluster-scoped resource
 * @param resource as {@code group/plural}; empty for a namespace
 */
public record StorageChargeAccount(String namespace, String resource) {
    public static StorageChargeAccount of(ResourceKey key) {
        return of(key.resource(), key.namespace());
    }

    public static StorageChargeAccount of(GroupResource resource, String namespace) {
        return new StorageChargeAccount(
                namespace, namespace.isEmpty() ? resource.group() + "/" + resource.resource() : "");
    }

    @Override
    public String toString() {
        return namespace.isEmpty() ? "resource " + resource.replaceFirst("^/", "") : "namespace " + namespace;
    }
}
