package org.nakhoda.apiserver.console.view;

import java.util.List;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.node.ObjectNode;

/** An object with what is known of it, for views that come back to it often. */
record SummarizedObject(StoredItem item, ObjectSummary facts, HealthStatus verdict) {

    static SummarizedObject of(AuthorizedStoreView look, StoredItem item) {
        ObjectSummary facts = look.facts(item);
        return new SummarizedObject(item, facts, look.verdict(item, facts.verdict()));
    }

    static List<SummarizedObject> all(AuthorizedStoreView look, GroupResource resource, String namespace) {
        return look.items(resource, namespace).stream()
                .map(item -> of(look, item))
                .toList();
    }

    HealthState health() {
        return verdict.health();
    }

    /** Since when it has this health, as far as that is known. */
    String since() {
        return verdict.since().isEmpty() ? facts.created() : verdict.since();
    }

    ObjectNode described() {
        return verdict.into(item.reference());
    }
}
