package org.nakhoda.apiserver.console.view;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.node.ArrayNode;

/** Chooses what an overview names as wrong. */
final class OverviewProblemSelector {
    private static final int MOST = 20;

    /** So that the pods of one workload do not hide all else. */
    private static final int OF_ONE_OWNER = 3;

    private static final Duration LONG = Duration.ofMinutes(5);

    private OverviewProblemSelector() {}

    /** Failing before busy; nodes, then what people have made, then what that owns; the newest first. */
    static ArrayNode among(Stream<SummarizedObject> all, Instant now) {
        String longAgo = now.minus(LONG).toString();
        List<SummarizedObject> wrong = all.filter(one -> isWrong(one, longAgo))
                .sorted(Comparator.comparing(SummarizedObject::health)
                        .thenComparing(one -> !one.item().resource().equals(WellKnownKinds.NODES))
                        .thenComparing(one -> one.facts().finished())
                        .thenComparing(one -> !one.facts().owners().isEmpty())
                        .thenComparing(SummarizedObject::since, Comparator.reverseOrder())
                        .thenComparing(one -> one.item().stored().key()))
                .toList();
        Map<String, Integer> named = new HashMap<>();
        ArrayNode problems = Json.array();
        for (int i = 0; i < wrong.size() && problems.size() < MOST; i++) {
            SummarizedObject one = wrong.get(i);
            List<KindReference> owners = one.facts().owners();
            if (owners.isEmpty() || named.merge(owners.get(0).uid(), 1, Integer::sum) <= OF_ONE_OWNER) {
                problems.add(
                        one.described().put("message", one.verdict().message()).put("since", one.since()));
            }
        }
        return problems;
    }

    /** A workload does not say since when it waits: its pods do. A Deployment says what its ReplicaSets say. */
    private static boolean isWrong(SummarizedObject one, String longAgo) {
        GroupResource resource = one.item().resource();
        if (one.health() == HealthState.FAILING) {
            return !resource.equals(WellKnownKinds.REPLICA_SETS)
                    || one.facts().owners().isEmpty();
        }
        // stored timestamps are in UTC, and sort as text
        return one.health() == HealthState.BUSY
                && (!WellKnownKinds.WORKLOADS.contains(resource)
                        || !one.verdict().since().isEmpty())
                && one.since().compareTo(longAgo) < 0;
    }
}
