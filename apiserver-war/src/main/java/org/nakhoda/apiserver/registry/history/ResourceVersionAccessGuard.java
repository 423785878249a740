package org.nakhoda.apiserver.registry.history;

import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.apiserver.registry.watch.AccessPeriodGuard;
import org.nakhoda.apiserver.registry.watch.RequestedResourceVersion;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.HistoryFilter;
import org.nakhoda.db.store.StoredObject;

/**
 * Guards a watch or a list that names a {@code resourceVersion}. Kubernetes forgets old revisions within minutes; here they are kept for
 * days, so they need the limits that the rest of the history has. A denial is 410 Expired, after which clients list the present state.
 *
 * <p>The usual request, from a recent revision, is decided from memory. For one request.
 */
final class ResourceVersionAccessGuard implements AccessPeriodGuard {
    private final ClusterStore store;
    private final HistoryReadScope reading;
    private final Authorizer authorizer;
    private final ApiRequest request;
    private final RequestInfo target;
    private final ResourceKey key;
    private final ResourceKey namespace;
    private String namespaceUid;

    /** @param authorizer decides who may see the past */
    ResourceVersionAccessGuard(
            ClusterStore store, Authorizer authorizer, ApiRequest request, RequestInfo target, ResourceType type) {
        this.store = store;
        this.reading = new HistoryReadScope(store);
        this.authorizer = authorizer;
        this.request = request;
        this.target = target;
        this.key = new ResourceKey(type.storageResource(), target.namespace(), target.name());
        this.namespace = new ResourceKey(HistoryAccessFilter.NAMESPACES, "", HistoryAccessFilter.namespace(key));
        this.namespaceUid = store.get(namespace).map(StoredObject::uid).orElse("");
    }

    @Override
    public void requireAccessSince(Revision revision) {
        if (!namespace.name().isEmpty() && (reachesEarlierNamespace(revision) || reachesFormerValues(revision))) {
            throw RequestedResourceVersion.expired(revision);
        }
    }

    private boolean reachesEarlierNamespace(Revision revision) {
        return !isUnchangedSince(namespace, revision)
                && !isAllowedIn("")
                && reading.of(past -> new HistoryAccessFilter(authorizer, request.caller(), past)
                        .ofEarlierNamespace(namespace.name(), revision));
    }

    /** Of a single object, for a caller who may see only the present: a node that mounts a Secret. */
    private boolean reachesFormerValues(Revision revision) {
        if (key.name().isEmpty() || isUnchangedSince(key, revision) || isAllowedIn(namespace.name())) {
            return false;
        }
        return store.get(key).isPresent()
                || reading.of(past -> !past.writes(
                                new HistoryFilter.Of(key),
                                revision,
                                past.newest().next(),
                                1)
                        .isEmpty());
    }

    /** The next namespace of the same name may belong to another team. */
    @Override
    public boolean isOutlived() {
        if (namespace.name().isEmpty()) {
            return false;
        }
        String uid = store.get(namespace).map(StoredObject::uid).orElse(namespaceUid);
        if (!uid.equals(namespaceUid) && isAllowedIn("")) {
            namespaceUid = uid;
        }
        return !uid.equals(namespaceUid);
    }

    private boolean isUnchangedSince(ResourceKey object, Revision revision) {
        return store.get(object)
                .filter(stored -> !stored.revision().isAfter(revision))
                .isPresent();
    }

    /** @param scope empty for all namespaces */
    private boolean isAllowedIn(String scope) {
        return authorizer
                .authorize(target.object(scope, target.name()).attributes(request.caller(), ""))
                .allowed();
    }
}
