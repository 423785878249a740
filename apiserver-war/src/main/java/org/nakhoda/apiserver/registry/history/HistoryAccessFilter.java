package org.nakhoda.apiserver.registry.history;

import java.util.HashMap;
import java.util.Map;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;
import org.nakhoda.apiserver.security.authz.ForbiddenMessage;
import org.nakhoda.db.store.HistoryEntry;
import org.nakhoda.db.store.HistoryFilter;
import org.nakhoda.db.store.HistoryReader;

/**
 * Limits the history to what the caller may get or list now. But a right within a namespace does not reach into an earlier namespace of that
 * name, which may have been somebody else's. For one request.
 */
final class HistoryAccessFilter {
    static final GroupResource NAMESPACES = GroupResource.core("namespaces");
    private static final GroupResource NEWER_EVENTS = new GroupResource("events.k8s.io", "events");

    private final Authorizer authorizer;
    private final UserInfo caller;
    private final HistoryReader past;
    private final Map<Attributes, Boolean> decided = new HashMap<>();
    private final Map<String, Revision> lastDeleted = new HashMap<>();

    HistoryAccessFilter(Authorizer authorizer, UserInfo caller, HistoryReader past) {
        this.authorizer = authorizer;
        this.caller = caller;
        this.past = past;
    }

    /** For an object that the caller has named. */
    boolean reaches(ResourceKey key, Revision revision) {
        return reaches(key, revision, this::mayRead);
    }

    /** For an object that the caller has not named. The right to get all objects does not reveal their names, as in the plain API. */
    boolean discovers(ResourceKey key, Revision revision) {
        return reaches(key, revision, this::mayDiscover);
    }

    private interface Right {
        boolean holds(GroupResource resource, String namespace, String name);
    }

    private boolean reaches(ResourceKey key, Revision revision, Right right) {
        return reaches(key.resource(), key, revision, right)
                || key.resource().equals(WriteOriginIndexer.EVENTS) && reaches(NEWER_EVENTS, key, revision, right);
    }

    private boolean reaches(GroupResource resource, ResourceKey key, Revision revision, Right right) {
        String namespace = namespace(key);
        return right.holds(resource, "", key.name())
                || !namespace.isEmpty()
                        && (resource.equals(NAMESPACES)
                                ? may("get", resource, namespace, key.name())
                                        && (!may("get", resource, "", "")
                                                || authorizer
                                                        .namespacesOf(caller)
                                                        .contains(namespace))
                                : right.holds(resource, namespace, key.name()))
                        && !ofEarlierNamespace(namespace, revision);
    }

    /** @throws ApiException FORBIDDEN if the caller may neither get nor list the object now */
    void require(ResourceKey key) {
        if (!reaches(key, past.newest().next())) {
            ForbiddenMessage.unlessAllowed(authorizer, attributes("get", key.resource(), namespace(key), key.name()));
        }
    }

    /**
     * For who may read the present of it.
     *
     * @param key with an empty name for a list
     * @throws ApiException FORBIDDEN
     */
    void requireThen(ResourceKey key, Revision revision) {
        String namespace = namespace(key);
        if (!namespace.isEmpty()
                && !mayRead(key.resource(), "", key.name())
                && ofEarlierNamespace(namespace, revision)) {
            throw ApiException.forbidden(
                    key.resource(),
                    key.name(),
                    "the namespace \"" + namespace + "\" was deleted after revision " + revision
                            + ": its former contents are shown only to users who can read " + key.resource()
                            + " in all namespaces");
        }
    }

    /** RBAC counts a Namespace as lying in itself. */
    static String namespace(ResourceKey key) {
        return key.resource().equals(NAMESPACES) ? key.name() : key.namespace();
    }

    boolean ofEarlierNamespace(String namespace, Revision revision) {
        Revision deleted = lastDeleted.computeIfAbsent(namespace, name -> past
                .writes(
                        new HistoryFilter.Deletions(new ResourceKey(NAMESPACES, "", name)),
                        Revision.NONE,
                        past.newest().next(),
                        1)
                .stream()
                .findFirst()
                .map(HistoryEntry::revision)
                .orElse(Revision.NONE));
        return !deleted.equals(Revision.NONE) && !revision.isAfter(deleted);
    }

    private boolean mayRead(GroupResource resource, String namespace, String name) {
        return may("list", resource, namespace, "") || !name.isEmpty() && may("get", resource, namespace, name);
    }

    /** A role that lists an object under {@code resourceNames} has revealed its name. */
    private boolean mayDiscover(GroupResource resource, String namespace, String name) {
        return may("list", resource, namespace, "")
                || !may("get", resource, namespace, "") && may("get", resource, namespace, name);
    }

    private boolean may(String verb, GroupResource resource, String namespace, String name) {
        return decided.computeIfAbsent(
                attributes(verb, resource, namespace, name),
                asked -> authorizer.authorize(asked).allowed());
    }

    private Attributes attributes(String verb, GroupResource resource, String namespace, String name) {
        return new Attributes(caller, verb, resource.group(), "", resource.resource(), "", namespace, name, true, "");
    }
}
