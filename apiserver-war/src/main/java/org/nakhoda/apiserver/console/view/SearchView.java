package org.nakhoda.apiserver.console.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code search}: objects of all stored kinds by name, kind, namespace, label, image or address. */
final class SearchView implements View {
    private static final int USUAL = 20;
    private static final int MOST = 200;

    /** Among equal matches: what people make and look for, before what is made for them. Null stands for all other kinds. */
    private static final List<GroupResource> RANKS = Arrays.asList(
            WellKnownKinds.DEPLOYMENTS,
            WellKnownKinds.STATEFUL_SETS,
            WellKnownKinds.DAEMON_SETS,
            WellKnownKinds.CRON_JOBS,
            WellKnownKinds.NAMESPACES,
            WellKnownKinds.NODES,
            WellKnownKinds.SERVICES,
            WellKnownKinds.INGRESSES,
            WellKnownKinds.JOBS,
            WellKnownKinds.PODS,
            null,
            WellKnownKinds.REPLICA_SETS,
            GroupResource.core("endpoints"),
            new GroupResource("discovery.k8s.io", "endpointslices"),
            new GroupResource("apps", "controllerrevisions"));

    private static final Comparator<Found> BEST_FIRST = Comparator.comparingInt(Found::fit)
            .thenComparingInt(Found::rank)
            .thenComparingInt(found -> found.item().name().length())
            .thenComparing(found -> found.item().stored().key());

    private record Found(int fit, int rank, StoredItem item) {}

    @Override
    public ObjectNode of(ViewParameters asked, AuthorizedStoreView look) {
        List<String> words = asked.words("q");
        int limit = asked.number("limit", USUAL, 1, MOST);
        List<Found> found = new ArrayList<>();
        if (!words.isEmpty()) {
            look.kinds().values().forEach(type -> find(type, words, look, found));
        }
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        found.stream().sorted(BEST_FIRST).limit(limit).forEach(one -> items.add(look.described(one.item())));
        return answer.put("more", found.size() > limit);
    }

    private static void find(ResourceType type, List<String> words, AuthorizedStoreView look, List<Found> found) {
        SearchMatcher match = new SearchMatcher(words, type);
        boolean hasTerms = ObjectSummary.hasTerms(type.resource());
        int rank = RANKS.indexOf(RANKS.contains(type.resource()) ? type.resource() : null);
        for (StoredItem item : look.items(type, "")) {
            int fit = match.of(
                    item.namespace(),
                    item.name(),
                    item.stored().labels(),
                    () -> hasTerms ? look.facts(item).terms() : List.of());
            if (fit != SearchMatcher.NONE) {
                found.add(new Found(fit, rank, item));
            }
        }
    }
}
