package org.nakhoda.scheduler.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.scheduler.SchedulerTestHarness.labels;
import static org.nakhoda.scheduler.SchedulerTestHarness.on;
import static org.nakhoda.scheduler.SchedulerTestHarness.requests;
import static org.nakhoda.scheduler.SchedulerTestHarness.spec;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.nakhoda.scheduler.SchedulerTestHarness;
import org.nakhoda.scheduler.snapshot.NodeAttributes;

class SchedulingSimulationTest {
    private final SchedulerTestHarness stage = new SchedulerTestHarness()
            .node("a", labels(NodeAttributes.ZONE + ": east"))
            .node("b", labels(NodeAttributes.ZONE + ": west"));

    private static String of(String kind) {
        return "metadata: {ownerReferences: [{kind: " + kind + ", name: owner, controller: true}]}";
    }

    private List<String> after(Consumer<SchedulingSimulation> change) {
        SchedulingSimulation simulation = stage.imagine();
        change.accept(simulation);
        return simulation.run().stream()
                .map(one -> "%s %s %s>%s %s"
                        .formatted(
                                one.name(),
                                one.fate(),
                                one.from(),
                                one.to(),
                                one.message().replaceFirst("\\. .*", ""))
                        .strip())
                .toList();
    }

    @Test
    void a_drain_moves_what_fits_elsewhere_leaves_daemons_and_changes_nothing() {
        stage.pod("web", on("a"), of("ReplicaSet"), requests("cpu: 1"))
                .pod("large", on("a"), of("StatefulSet"), requests("cpu: 3"))
                .pod("daemon", on("a"), of("DaemonSet"))
                .pod("bare", on("a"))
                .pod("other", on("b"), requests("cpu: 2"));

        assertThat(after(cluster -> cluster.drain("a")))
                .containsExactlyInAnyOrder(
                        "web MOVES a>b",
                        "large WAITS a> 0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable",
                        "bare EVICTED a> no controller would recreate it");
        assertThat(stage.pod("real", requests("cpu: 2")).where("real")).isEqualTo("b");
    }

    @Test
    void a_lost_zone_may_cost_pods_of_another_their_place() {
        stage.pod("important", on("a"), of("ReplicaSet"), requests("cpu: 3"), spec("priority: 9"))
                .pod("batch", on("b"), of("Job"), requests("cpu: 3"));

        assertThat(after(cluster -> cluster.removeZone("east")))
                .containsExactly(
                        "batch EVICTED b> preempted by default/important",
                        "important MOVES a>b",
                        "batch WAITS b> 0/1 nodes are available: 1 Insufficient cpu");
        assertThat(stage.victims).isEmpty();
    }

    @Test
    void a_new_node_takes_the_pods_that_wait_as_far_as_its_daemons_leave_room() {
        stage.pod("daemon", on("a"), of("DaemonSet"), requests("cpu: 1"))
                .pod("x", on("a"), requests("cpu: 3"))
                .pod("y", on("b"), requests("cpu: 4"));
        stage.pod("one", requests("cpu: 2")).pod("two", requests("cpu: 2"));

        assertThat(after(cluster -> cluster.addNodeLike("a"))).containsExactly("one STARTS >(new node)");
        assertThat(stage.where("one")).isNull();
    }

    @Test
    void a_pod_follows_the_company_that_moves_after_it() {
        stage.pod("db", on("a"), of("StatefulSet"), labels("app: db")).pod("web", on("a"), of("ReplicaSet"), spec("""
                priority: 1, affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                  {labelSelector: {matchLabels: {app: db}}, topologyKey: kubernetes.io/hostname}]}}"""));

        assertThat(after(cluster -> cluster.drain("a"))).containsExactly("db MOVES a>b", "web MOVES a>b");
    }

    @Test
    void what_is_not_there_is_named() {
        assertThatThrownBy(() -> stage.imagine().drain("c")).hasMessage("node c not found");
        assertThatThrownBy(() -> stage.imagine().removeZone("north")).hasMessageContaining("zone=north");
    }
}
