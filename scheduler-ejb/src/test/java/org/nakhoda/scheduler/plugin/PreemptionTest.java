package org.nakhoda.scheduler.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.scheduler.SchedulerTestHarness.labels;
import static org.nakhoda.scheduler.SchedulerTestHarness.on;
import static org.nakhoda.scheduler.SchedulerTestHarness.requests;
import static org.nakhoda.scheduler.SchedulerTestHarness.spec;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.scheduler.SchedulerTestHarness;

class PreemptionTest {
    private final SchedulerTestHarness stage =
            new SchedulerTestHarness().node("a").node("b");

    private SchedulerTestHarness running(String name, String node, int priority, int cpu) {
        return stage.pod(
                name, on(node), labels("app: " + name), spec("priority: " + priority), requests("cpu: " + cpu));
    }

    private SchedulerTestHarness coming(String name, int priority, int cpu) {
        return stage.pod(name, spec("priority: " + priority), requests("cpu: " + cpu));
    }

    private void guard(String app, int allowed) {
        stage.budgets.add(SchedulerTestHarness.read(
                PodDisruptionBudget.class,
                "{metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}}}, status: {disruptionsAllowed: %2$d}}"
                        .formatted(app, allowed)));
    }

    @Test
    void no_more_pods_go_than_must_and_the_least_important_ones() {
        running("low", "a", 1, 2);
        running("middle", "a", 5, 2);
        running("high", "b", 7, 4);

        coming("urgent", 10, 2);

        assertThat(stage.victims).containsExactly("low");
        assertThat(stage.nominations.get("urgent")).contains("a");
        assertThat(stage.why("urgent")).isEqualTo("0/2 nodes are available: 2 Insufficient cpu.");
        assertThat(stage.delete("low").where("urgent")).isEqualTo("a");
    }

    @Test
    void while_its_victims_end_a_pod_takes_no_others_and_nobody_lesser_takes_their_room() {
        running("one", "a", 1, 2);
        running("two", "a", 1, 2);
        running("high", "b", 7, 4);
        coming("urgent", 10, 4);
        coming("small", 0, 1);

        stage.delete("one");

        assertThat(stage.why("urgent"))
                .endsWith("preemption: not eligible due to a terminating pod on the nominated node.");
        assertThat(stage.victims).containsExactly("two");
        assertThat(stage.where("small")).isNull();
        assertThat(stage.delete("urgent").where("small")).isEqualTo("a");
    }

    @Test
    void a_promise_of_an_earlier_scheduler_holds_until_a_more_important_pod_takes_the_room() {
        running("high", "b", 99, 4);
        stage.pod("leaving", on("a"), requests("cpu: 3"), """
                metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'},
                status: {conditions: [{type: DisruptionTarget, reason: PreemptionByScheduler}]}""");
        stage.pod("promised", spec("priority: 5"), requests("cpu: 4"), "status: {nominatedNodeName: a}");
        assertThat(coming("small", 0, 1).where("small")).isNull();

        coming("urgent", 10, 4).delete("leaving");

        assertThat(stage.where("urgent")).isEqualTo("a");
        assertThat(stage.nominations.get("promised")).isEmpty();
        assertThat(stage.victims).isEmpty();
    }

    @Test
    void a_budget_is_kept_where_it_can_be_and_broken_where_not() {
        running("guarded", "a", 1, 4);
        running("free", "b", 5, 4);
        guard("guarded", 0);

        coming("first", 10, 4).delete("free");
        assertThat(stage.where("first")).isEqualTo("b");

        coming("second", 10, 4);
        assertThat(stage.victims).containsExactly("guarded");
    }

    @Test
    void on_one_node_a_guarded_pod_is_spared_before_a_more_important_one() {
        running("guarded", "a", 1, 2);
        running("allowed", "a", 5, 2);
        running("high", "b", 99, 4);
        guard("guarded", 0);
        guard("allowed", 1);

        assertThat(coming("urgent", 10, 2).victims).containsExactly("allowed");
    }

    @Test
    void of_equal_harm_the_pod_goes_that_has_run_for_the_shortest_time() {
        stage.pod("old", on("a"), requests("cpu: 4"), "status: {startTime: '2025-01-01T00:00:00Z'}");
        stage.pod("young", on("b"), requests("cpu: 4"), "status: {startTime: '2025-06-01T00:00:00Z'}");

        assertThat(coming("urgent", 10, 1).victims).containsExactly("young");
    }

    @Test
    void nobody_goes_for_an_equal_for_a_polite_pod_or_in_vain() {
        running("one", "a", 1, 1);
        running("high", "a", 99, 3);
        running("equal", "b", 10, 4);

        coming("large", 10, 2).pod("polite", spec("priority: 10, preemptionPolicy: Never"), requests("cpu: 1"));

        assertThat(stage.victims).isEmpty();
        assertThat(stage.why("large"))
                .endsWith(
                        "0/2 nodes are available: 1 Insufficient cpu, 1 No preemption victims found for incoming pod.");
        assertThat(stage.why("polite")).endsWith("preemption: not eligible due to preemptionPolicy=Never.");
    }

    @Test
    void a_pod_that_keeps_others_away_is_a_victim_though_there_is_room() {
        stage.removeNode("b").pod("harmless", on("a"));
        stage.pod("shy", on("a"), spec("""
                affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                  {labelSelector: {}, topologyKey: kubernetes.io/hostname}]}}"""));

        assertThat(coming("urgent", 10, 1).victims).containsExactly("shy");
    }

    @Test
    void so_are_as_many_as_upset_the_spread() {
        stage.node("b", spec("unschedulable: true")).pod("there", on("b"), labels("app: web"));
        List.of("x", "y", "z").forEach(name -> stage.pod(name, on("a"), labels("app: web")));

        stage.pod("urgent", labels("app: web"), spec("""
                priority: 10, topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname,
                  whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]"""));

        assertThat(stage.victims).containsExactly("y", "z");
    }
}
