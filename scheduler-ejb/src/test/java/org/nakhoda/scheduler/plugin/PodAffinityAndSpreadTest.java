package org.nakhoda.scheduler.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.scheduler.SchedulerTestHarness.labels;
import static org.nakhoda.scheduler.SchedulerTestHarness.on;
import static org.nakhoda.scheduler.SchedulerTestHarness.spec;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.scheduler.SchedulerTestHarness;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.snapshot.NodeAttributes;

/** Affinity between pods and spreading, on nodes a1 and a2 of zone a and b1 of zone b. */
class PodAffinityAndSpreadTest {
    private static final String ZONE = NodeAttributes.ZONE;

    private final SchedulerTestHarness stage = zones(new SchedulerTestHarness());

    private static SchedulerTestHarness zones(SchedulerTestHarness empty) {
        return empty.node("a1", labels(ZONE + ": a"))
                .node("a2", labels(ZONE + ": a"))
                .node("b1", labels(ZONE + ": b"));
    }

    private static String required(String kind, String app, String more) {
        return spec(
                "affinity: {%s: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: %s}}, topologyKey: %s, %s}]}}"
                        .formatted(kind, app, ZONE, more));
    }

    private static String preferred(String kind, String app) {
        return spec(
                "affinity: {%s: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 10, podAffinityTerm: {labelSelector: {matchLabels: {app: %s}}, topologyKey: %s}}]}}"
                        .formatted(kind, app, ZONE));
    }

    private static String spread(String when, String more) {
        return spec(
                "topologySpreadConstraints: [{maxSkew: 1, topologyKey: %s, whenUnsatisfiable: %s, labelSelector: {matchLabels: {app: web}}, %s}]"
                        .formatted(ZONE, when, more));
    }

    @Test
    void a_pod_waits_for_its_company_and_follows_it_into_its_zone() {
        stage.pod("web", required("podAffinity", "db", ""));

        assertThat(stage.why("web"))
                .contains("3 node(s) didn't match pod affinity rules.", "3 Preemption is not helpful");
        assertThat(stage.remedies("web")).contains("b1: a pod with app=db must run in its " + ZONE);
        assertThat(stage.pod("db", labels("app: db"), spec("nodeSelector: {" + ZONE + ": b}"))
                        .where("web"))
                .isEqualTo("b1");
    }

    @Test
    void the_first_of_pods_that_ask_for_each_other_goes_anywhere_and_the_next_follows() {
        stage.pod("one", labels("app: db"), required("podAffinity", "db", ""))
                .pod("two", labels("app: db"), required("podAffinity", "db", ""));

        assertThat(stage.where("one")).isEqualTo("a1");
        assertThat(stage.placed("two").rejections())
                .extracting(SchedulingDecision.Rejection::node)
                .containsExactly("b1");
    }

    @Test
    void anti_affinity_holds_in_both_directions() {
        stage.pod("shy", on("a1"), required("podAntiAffinity", "web", "")).pod("db", on("b1"), labels("app: db"));

        stage.pod("web", labels("app: web"), required("podAntiAffinity", "db", ""));

        assertThat(stage.why("web"))
                .contains(
                        "1 node(s) didn't match pod anti-affinity rules, 2 node(s) didn't satisfy existing pods anti-affinity rules.");
        assertThat(stage.pod("db", on("b1"), labels("app: old")).where("web")).isEqualTo("b1");
    }

    @Test
    void a_term_is_about_the_own_namespace_unless_it_names_or_selects_others() {
        stage.namespace("shop", Map.of("team", "blue"))
                .pod("db", "metadata: {namespace: shop}", labels("app: db"), on("b1"));

        stage.pod("own", required("podAffinity", "db", ""))
                .pod("named", required("podAffinity", "db", "namespaces: [shop]"))
                .pod("all", required("podAffinity", "db", "namespaceSelector: {}"))
                .pod("red", required("podAffinity", "db", "namespaceSelector: {matchLabels: {team: red}}"));

        assertThat(Stream.of("own", "named", "all", "red").map(stage::where)).containsExactly(null, "b1", "b1", null);
        assertThat(stage.namespace("shop", Map.of("team", "red")).where("red")).isEqualTo("b1");
    }

    @Test
    void preferences_count_whoever_has_them() {
        stage.pod("db", on("b1"), labels("app: db"), preferred("podAffinity", "cache"));

        stage.pod("avoids", preferred("podAntiAffinity", "db")).pod("cache", labels("app: cache"));

        assertThat(stage.scores("avoids", "InterPodAffinity")).isEqualTo(Map.of("a1", 200L, "a2", 200L, "b1", 0L));
        assertThat(stage.scores("cache", "InterPodAffinity")).isEqualTo(Map.of("a1", 0L, "a2", 0L, "b1", 200L));
    }

    @Test
    void no_zone_gets_further_ahead_than_the_skew_allows_and_terminating_pods_do_not_count() {
        stage.node("b1", labels(ZONE + ": b"), spec("taints: [{key: k, effect: NoSchedule}]"))
                .node("nowhere");

        stage.pod("one", labels("app: web"), spread("DoNotSchedule", ""))
                .pod("two", labels("app: web"), spread("DoNotSchedule", ""));

        assertThat(stage.why("two"))
                .contains(
                        "1 node(s) didn't match pod topology spread constraints (missing required label), 1 node(s) had untolerated"
                                + " taint(s), 2 node(s) didn't match pod topology spread constraints.");
        assertThat(stage.remedies("two"))
                .contains("a1: " + ZONE + "=a would have 1 too many of the pods with app=web, for a maxSkew of 1");
        stage.pod("one", labels("app: web"), on("a1"), "metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}");
        assertThat(stage.where("two")).startsWith("a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodeSelector: {topology.kubernetes.io/zone: a} | | true",
                "nodeSelector: {topology.kubernetes.io/zone: a} | nodeAffinityPolicy: Ignore | false",
                "nodeSelector: {topology.kubernetes.io/zone: a} | minDomains: 2 | false",
                " | nodeTaintsPolicy: Honor | true",
                " | matchLabelKeys: [revision] | true",
                " | | false"
            })
    void a_constraint_says_which_nodes_and_pods_count(String selector, String policy, boolean placed) {
        stage.node("b1", labels(ZONE + ": b"), spec("taints: [{key: k, effect: NoSchedule}]"));
        stage.pod("old", labels("app: web, revision: one"), on("a1"));

        stage.pod(
                "new",
                labels("app: web, revision: two"),
                spec(Objects.toString(selector, "")),
                spread("DoNotSchedule", Objects.toString(policy, "")));

        assertThat(stage.where("new") != null).isEqualTo(placed);
    }

    @Test
    void a_soft_constraint_scores_by_kubernetes_formula() {
        stage.node("nowhere");
        List.of("a1", "a1", "a2", "b1")
                .forEach(node -> stage.pod("web" + stage.pods.size(), labels("app: web"), on(node)));

        stage.pod("new", labels("app: web"), spread("ScheduleAnyway", ""));

        // 3 ln 4 and ln 4 are 4 and 1, rounded
        assertThat(stage.scores("new", "PodTopologySpread"))
                .isEqualTo(Map.of("a1", 50L, "a2", 50L, "b1", 200L, "nowhere", 0L));
    }

    @Test
    void the_pods_of_a_service_spread_unasked() {
        stage.service = "app=web";

        stage.pod("one", labels("app: web")).pod("two", labels("app: web"));

        assertThat(stage.where("one")).isEqualTo("a1");
        assertThat(stage.where("two")).isEqualTo("b1");
        assertThat(stage.scores("two", "PodTopologySpread")).isEqualTo(Map.of("a1", 132L, "a2", 176L, "b1", 200L));
    }

    @Test
    void a_profile_may_have_other_defaults() {
        SchedulerTestHarness own = zones(new SchedulerTestHarness("""
                profiles:
                - pluginConfig:
                  - name: PodTopologySpread
                    args: {defaultingType: List, defaultConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]}
                """));
        own.service = "app=web";

        assertThat(own.pod("web", labels("app: web")).why("web")).contains("(missing required label)");
    }
}
