package org.nakhoda.apiserver.view;

import java.util.List;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.node.ObjectNode;

/** An object with what is known of it, for views that come back to it often. */
record Judged(Item item, Facts facts, Verdict verdict) {

    static Judged of(Look look, Item item) {
        Facts facts = look.facts(item);
        return new Judged(item, facts, look.verdict(item, facts.verdict()));
    }

    static List<Judged> all(Look look, GroupResource resource, String namespace) {
        return look.items(resource, namespace).stream()
                .map(item -> of(look, item))
                .toList();
    }

    Health health() {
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
