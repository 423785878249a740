package org.nakhoda.apiserver.console.view;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.CompiledRbacPolicy;
import org.nakhoda.apiserver.security.authz.ForbiddenMessage;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A view of the store that is filtered by a caller's permissions, for one response and one thread. It remembers what it has read, so that a
 * live view can tell cheaply whether another look would show the same.
 */
final class AuthorizedStoreView {
    /** Ends chains of owners that lead in a circle. */
    private static final int MOST_OWNERS = 20;

    private final ClusterStore store;
    private final Catalogue catalogue;
    private final Authorizer authorizer;
    private final ObjectSummaryCache<ObjectSummary> facts;
    private final UserInfo caller;
    private final Instant now;
    private final Revision revision;
    private final Map<Place, List<StoredObject>> read = new HashMap<>();
    private final Map<Place, Boolean> listable = new HashMap<>();
    private final Map<String, Map<String, HealthStatus>> blamed = new HashMap<>();
    private Map<GroupResource, ResourceType> kinds;
    private SortedSet<String> granted;

    private record Place(GroupResource resource, String namespace) {}

    AuthorizedStoreView(
            ClusterStore store,
            Catalogue catalogue,
            Authorizer authorizer,
            ObjectSummaryCache<ObjectSummary> facts,
            UserInfo caller,
            Instant now) {
        this.store = store;
        this.catalogue = catalogue;
        this.authorizer = authorizer;
        this.facts = facts;
        this.caller = caller;
        this.now = now.truncatedTo(ChronoUnit.SECONDS);
        this.revision = store.revision();
        CompiledRbacPolicy.SOURCES.forEach(resource -> read(resource, ""));
    }

    /** In whole seconds. */
    Instant now() {
        return now;
    }

    /** Whether no object that was read, and no role or binding, has changed. */
    boolean isCurrent() {
        return store.revision().equals(revision)
                || read.entrySet().stream().allMatch(was -> same(was.getValue(), list(was.getKey())));
    }

    private static boolean same(List<StoredObject> one, List<StoredObject> other) {
        if (one.size() != other.size()) {
            return false;
        }
        Iterator<StoredObject> others = other.iterator();
        return one.stream()
                .allMatch(object -> object.revision().equals(others.next().revision()));
    }

    private List<StoredObject> read(GroupResource resource, String namespace) {
        return read.computeIfAbsent(new Place(resource, namespace), this::list);
    }

    private List<StoredObject> list(Place place) {
        return store.list(place.resource(), place.namespace()).objects();
    }

    /** See {@link WellKnownKinds#stored}. */
    Map<GroupResource, ResourceType> kinds() {
        if (kinds == null) {
            kinds = WellKnownKinds.stored(catalogue);
        }
        return kinds;
    }

    Optional<ResourceType> kind(KindReference named) {
        return kinds().values().stream().filter(named::isOf).findFirst();
    }

    /** Where the caller has rights of their own. */
    SortedSet<String> granted() {
        if (granted == null) {
            granted = new TreeSet<>(authorizer.namespacesOf(caller));
        }
        return granted;
    }

    /** @param namespace empty for the whole cluster */
    boolean mayList(GroupResource resource, String namespace) {
        return listable.computeIfAbsent(new Place(resource, namespace), place -> authorizer
                .authorize(asking("list", resource, namespace, ""))
                .allowed());
    }

    boolean mayRead(ResourceKey key) {
        return mayList(key.resource(), key.namespace())
                || authorizer
                        .authorize(asking("get", key.resource(), key.namespace(), key.name()))
                        .allowed();
    }

    /** @throws ApiException FORBIDDEN, with the permission that is missing */
    void require(String verb, GroupResource resource, String namespace, String name) {
        ForbiddenMessage.unlessAllowed(authorizer, asking(verb, resource, namespace, name));
    }

    private Authorizer.Attributes asking(String verb, GroupResource resource, String namespace, String name) {
        // as in a request's path, a namespace is within itself
        String within = resource.equals(WellKnownKinds.NAMESPACES) ? name : namespace;
        return new Authorizer.Attributes(
                caller, verb, resource.group(), "", resource.resource(), "", within, name, true, "");
    }

    /**
     * Where the caller may list a resource.
     *
     * @param namespace empty for wherever they may
     * @return namespaces, or "" alone for the whole cluster; none if they may nowhere
     */
    List<String> scopes(GroupResource resource, boolean namespaced, String namespace) {
        String asked = namespaced ? namespace : "";
        if (mayList(resource, asked)) {
            return List.of(asked);
        }
        return namespaced && asked.isEmpty()
                ? granted().stream().filter(own -> mayList(resource, own)).toList()
                : List.of();
    }

    /** @throws ApiException FORBIDDEN where {@link #scopes} has none */
    List<String> requireScopes(GroupResource resource, boolean namespaced, String namespace) {
        List<String> scopes = scopes(resource, namespaced, namespace);
        if (scopes.isEmpty()) {
            require("list", resource, namespaced ? namespace : "", "");
        }
        return scopes;
    }

    /** Those that the caller may list; see {@link #scopes}. */
    List<StoredItem> items(ResourceType type, String namespace) {
        List<StoredItem> items = new ArrayList<>();
        for (String scope : scopes(type.resource(), type.namespaced(), namespace)) {
            read(type.storageResource(), scope).forEach(stored -> items.add(new StoredItem(type, stored)));
        }
        return items;
    }

    List<StoredItem> items(GroupResource resource, String namespace) {
        return items(kinds().get(resource), namespace);
    }

    /** Empty if it is not there, or the caller may neither get nor list it. */
    Optional<StoredItem> item(ResourceType type, String namespace, String name) {
        String within = type.namespaced() ? namespace : "";
        if (!mayRead(new ResourceKey(type.resource(), within, name))) {
            return Optional.empty();
        }
        read(type.storageResource(), within);
        return store.get(new ResourceKey(type.storageResource(), within, name))
                .map(stored -> new StoredItem(type, stored));
    }

    ObjectSummary facts(StoredItem item) {
        ResourceType type = item.type();
        ObjectSummary known = facts.find(type, item.stored());
        if (known != null) {
            return known;
        }
        // an excerpt may be read by those who may not read the whole; other versions say the same of their health
        boolean excerpt = type.conversion() != null && type.conversion().isExcerpt();
        byte[] json = item.stored().json();
        JsonNode object = excerpt ? StoredToServedConverter.tree(type, json) : Json.parseRepeating(json);
        return facts.keep(type, item.stored(), ObjectSummary.of(type.resource(), object));
    }

    /** The controller, or else the first owner; empty if there is none that the caller may see. */
    Optional<StoredItem> owner(StoredItem item) {
        return facts(item).owners().stream().findFirst().flatMap(owner -> kind(owner)
                .flatMap(type -> item(type, item.namespace(), owner.name()))
                .filter(found -> found.uid().equals(owner.uid())));
    }

    /** The nearest first, as far as the caller may see them. */
    List<StoredItem> owners(StoredItem item) {
        List<StoredItem> owners = new ArrayList<>();
        Set<String> seen = new HashSet<>(Set.of(item.uid()));
        for (Optional<StoredItem> owner = owner(item);
                owner.isPresent() && seen.add(owner.get().uid()) && owners.size() < MOST_OWNERS;
                owner = owner(owner.get())) {
            owners.add(owner.get());
        }
        return owners;
    }

    HealthStatus verdict(StoredItem item) {
        return verdict(item, facts(item).verdict());
    }

    /**
     * A workload's status says that it waits for pods, and not that they will never come: if one of them fails, so does it.
     *
     * @param own by the object alone
     */
    HealthStatus verdict(StoredItem item, HealthStatus own) {
        if (own.health() != HealthState.BUSY
                || own.reason().equals("Terminating")
                || !WellKnownKinds.WORKLOADS.contains(item.resource())) {
            return own;
        }
        return blamed.computeIfAbsent(item.namespace(), this::failingPodsByOwner)
                .getOrDefault(item.uid(), own);
    }

    private Map<String, HealthStatus> failingPodsByOwner(String namespace) {
        Map<String, HealthStatus> failing = new HashMap<>();
        for (StoredItem pod : items(WellKnownKinds.PODS, namespace)) {
            ObjectSummary of = facts(pod);
            if (of.verdict().health() == HealthState.FAILING
                    && !of.finished()
                    && !of.owners().isEmpty()
                    && failing.putIfAbsent(of.owners().get(0).uid(), of.verdict()) == null) {
                owners(pod).forEach(owner -> failing.putIfAbsent(owner.uid(), of.verdict()));
            }
        }
        return failing;
    }

    /** Its reference, with its health. */
    ObjectNode described(StoredItem item) {
        return verdict(item).into(item.reference());
    }
}
