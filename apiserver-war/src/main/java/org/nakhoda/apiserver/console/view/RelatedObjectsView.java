package org.nakhoda.apiserver.console.view;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code related}: an object's health, its owners, what it owns, and what it has to do with. */
final class RelatedObjectsView implements View {
    private static final int OWNED = 60;

    private static final Comparator<Owned> WORST_AND_NEWEST = Comparator.comparing(
                    (Owned owned) -> owned.judged().health())
            .thenComparing(owned -> owned.judged().facts().created(), Comparator.reverseOrder())
            .thenComparing(owned -> owned.judged().item().stored().key());

    private final Catalogue catalogue;

    /** @param owner null if it is the object that was asked about */
    private record Owned(SummarizedObject judged, Owned owner) {}

    RelatedObjectsView(Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    @Override
    public ObjectNode of(ViewParameters asked, AuthorizedStoreView look) {
        GroupResource resource = asked.resource();
        String name = asked.required("name", "web");
        ResourceType type = asked.storedKind(catalogue)
                .orElseThrow(() -> ApiException.of(
                        Reason.NOT_FOUND,
                        "resource: the cluster stores no " + resource + " in version " + asked.version()
                                + "; related objects are available only for stored objects"));
        String namespace = type.namespaced() ? asked.required("namespace", "default") : "";
        look.require("get", resource, namespace, name);
        StoredItem item = look.item(type, namespace, name).orElseThrow(() -> ApiException.notFound(resource, name));
        SummarizedObject subject = SummarizedObject.of(look, item);
        ObjectNode answer = subject.verdict()
                .into(Json.object())
                .put("message", subject.verdict().message())
                .put("since", subject.since());
        List<StoredItem> owners = look.owners(item);
        ArrayNode shown = answer.putArray("owners");
        owners.forEach(owner -> shown.add(look.described(owner)));
        missingOwner(look, owners.isEmpty() ? item : owners.get(owners.size() - 1))
                .ifPresent(shown::add);
        List<Owned> owned = owned(look, item);
        ArrayNode chosen = chosen(owned, item);
        answer.set("owned", chosen);
        answer.put("moreOwned", owned.size() - chosen.size());
        answer.set(
                "related",
                new RelatedObjectFinder(
                                look,
                                subject,
                                owners,
                                owned.stream().map(Owned::judged).toList())
                        .all());
        LabelSelector selector = subject.facts().selector();
        return answer.put("podSelector", selector == null ? null : selector.toString());
    }

    private static Optional<ObjectNode> missingOwner(AuthorizedStoreView look, StoredItem top) {
        List<KindReference> owners = look.facts(top).owners();
        if (owners.isEmpty() || look.owner(top).isPresent()) {
            return Optional.empty();
        }
        String name = owners.get(0).name();
        return look.kind(owners.get(0)).flatMap(type -> {
            String namespace = type.namespaced() ? top.namespace() : "";
            return look.mayRead(new ResourceKey(type.resource(), namespace, name))
                    ? Optional.of(HealthStatus.NOT_FOUND.into(StoredItem.reference(type, namespace, name, "")))
                    : Optional.empty();
        });
    }

    /** Each once, though it may have several owners, or own its owner. */
    private static List<Owned> owned(AuthorizedStoreView look, StoredItem subject) {
        Map<String, List<StoredItem>> byOwner = new HashMap<>();
        for (ResourceType type : look.kinds().values()) {
            if (type.namespaced() || subject.namespace().isEmpty()) {
                for (StoredItem item : look.items(type, subject.namespace())) {
                    look.facts(item).owners().forEach(owner -> byOwner.computeIfAbsent(
                                    owner.uid(), uid -> new ArrayList<>())
                            .add(item));
                }
            }
        }
        Set<String> seen = new HashSet<>(Set.of(subject.uid()));
        List<Owned> owned = new ArrayList<>();
        for (int next = -1; next < owned.size(); next++) {
            Owned owner = next < 0 ? null : owned.get(next);
            for (StoredItem item : byOwner.getOrDefault(uid(owner, subject), List.of())) {
                if (seen.add(item.uid())) {
                    owned.add(new Owned(SummarizedObject.of(look, item), owner));
                }
            }
        }
        return owned;
    }

    /** Whatever is shown comes after its owner, so that they make a tree. */
    private static ArrayNode chosen(List<Owned> owned, StoredItem subject) {
        Set<String> taken = new HashSet<>();
        ArrayNode shown = Json.array();
        for (Owned one : owned.stream().sorted(WORST_AND_NEWEST).toList()) {
            Deque<Owned> chain = new ArrayDeque<>();
            for (Owned link = one; link != null && !taken.contains(uid(link, subject)); link = link.owner()) {
                chain.push(link);
            }
            for (Owned link : chain) {
                if (shown.size() == OWNED) {
                    return shown;
                }
                taken.add(uid(link, subject));
                shown.add(link.judged().described().put("owner", uid(link.owner(), subject)));
            }
        }
        return shown;
    }

    private static String uid(Owned owned, StoredItem subject) {
        return owned == null ? subject.uid() : owned.judged().item().uid();
    }
}
