package org.nakhoda.scheduler.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.scheduler.SchedulerTestHarness.labels;
import static org.nakhoda.scheduler.SchedulerTestHarness.on;
import static org.nakhoda.scheduler.SchedulerTestHarness.requests;
import static org.nakhoda.scheduler.SchedulerTestHarness.spec;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.scheduler.SchedulerTestHarness;

/** The plugins that look at one node at a time. */
class NodePluginsTest {
    private final SchedulerTestHarness stage = new SchedulerTestHarness();

    private static String affinity(String terms) {
        return spec("affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: ["
                + terms + "]}}}");
    }

    private static String allocatable(String amounts) {
        return "status: {allocatable: {" + amounts + "}}";
    }

    @Test
    void without_nodes_the_reason_says_so_and_the_first_node_helps() {
        assertThat(stage.pod("lonely").why("lonely")).isEqualTo("no nodes available to schedule pods");
        assertThat(stage.node("n").where("lonely")).isEqualTo("n");
    }

    @Test
    void a_node_has_nothing_until_its_agent_says_what() {
        stage.node("n", "status: null").pod("new", requests("cpu: 1"));

        assertThat(stage.why("new")).contains("1 Insufficient cpu, 1 Too many pods");
        assertThat(stage.node("n").where("new")).isEqualTo("n");
    }

    @Test
    void every_reason_is_counted_in_kubernetes_words_and_the_nearest_node_comes_first() {
        stage.node("a")
                .node("b")
                .node("c", allocatable("memory: 1Gi"))
                .node("d", spec("taints: [{key: gpu, value: a100, effect: NoSchedule}]"));
        stage.pod("x", on("a"), requests("cpu: 3")).pod("y", on("b"), requests("cpu: 2200m"));

        stage.pod("large", requests("cpu: 2, memory: 2Gi"));

        assertThat(stage.why("large"))
                .isEqualTo(
                        "0/4 nodes are available: 1 Insufficient memory, 1 node(s) had untolerated taint(s), 2 Insufficient cpu."
                                + " no new claims to deallocate, preemption: 0/4 nodes are available: 2 No preemption victims found for"
                                + " incoming pod, 2 Preemption is not helpful for scheduling.");
        assertThat(stage.remedies("large"))
                .containsExactly(
                        "b: it lacks 200m cpu",
                        "a: it lacks 1 cpu",
                        "c: it lacks 1Gi memory",
                        "d: the pod must tolerate gpu=a100:NoSchedule");
    }

    @Test
    void a_pod_that_ends_or_shrinks_gives_its_room_to_one_that_waits() {
        stage.node("n")
                .pod("big", on("n"), requests("cpu: 4"))
                .pod("a", requests("cpu: 2"))
                .pod("b", requests("cpu: 2"));

        stage.pod("big", on("n"), requests("cpu: 2"));
        assertThat(stage.where("a")).isEqualTo("n");
        assertThat(stage.where("b")).isNull();

        assertThat(stage.pod("big", on("n"), "status: {phase: Succeeded}").where("b"))
                .isEqualTo("n");
    }

    @Test
    void init_containers_count_by_their_hungriest_moment_and_sidecars_all_the_time() {
        stage.node("n", allocatable("cpu: 3")).pod("phases", requests("cpu: 1"), spec("""
                initContainers: [
                  {name: sidecar, restartPolicy: Always, resources: {requests: {cpu: 500m}}},
                  {name: init, resources: {requests: {cpu: 3}}}]"""));

        assertThat(stage.remedies("phases")).containsExactly("n: it lacks 500m cpu");
    }

    @Test
    void a_container_that_does_not_say_what_it_needs_counts_for_a_little_unless_its_pod_does() {
        stage.node("n", allocatable("cpu: 1, memory: 2000Mi")).pod("silent");
        assertThat(stage.scores("silent", "NodeResourcesFit")).containsEntry("n", 90L);

        stage.delete("silent").pod("whole", spec("resources: {requests: {cpu: 500m, memory: 1000Mi}}"));
        assertThat(stage.scores("whole", "NodeResourcesFit")).containsEntry("n", 50L);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "type: LeastAllocated | 75 | 25",
                "type: MostAllocated | 25 | 75",
                "type: RequestedToCapacityRatio, requestedToCapacityRatio: {shape: [{utilization: 50, score: 2}, {utilization: 100, score: 10}]} | 20 | 60"
            })
    void room_is_scored_as_the_profile_says(String strategy, long empty, long full) {
        SchedulerTestHarness own = new SchedulerTestHarness(
                "profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {" + strategy + "}}}]}]");

        own.node("empty")
                .node("full")
                .pod("other", on("full"), requests("cpu: 2, memory: 4Gi"))
                .pod("p", requests("cpu: 1, memory: 2Gi"));

        assertThat(own.scores("p", "NodeResourcesFit")).isEqualTo(Map.of("empty", empty, "full", full));
    }

    @Test
    void balance_is_scored_by_what_the_pod_changes_and_not_for_one_without_requests() {
        stage.node("mended").node("spoiled").pod("x", on("mended"), requests("memory: 4Gi"));

        stage.pod("p", requests("cpu: 2")).pod("modest");

        assertThat(stage.scores("p", "NodeResourcesBalancedAllocation"))
                .isEqualTo(Map.of("mended", 87L, "spoiled", 62L));
        assertThat(stage.scores("modest", "NodeResourcesBalancedAllocation")).isEmpty();
    }

    @Test
    void a_selector_and_required_affinity_must_both_match_and_a_new_label_helps() {
        stage.node("ssd", labels("disk: ssd, gen: new")).node("plain");

        stage.pod(
                "p",
                spec("nodeSelector: {disk: ssd}"),
                affinity("{matchExpressions: [{key: gen, operator: Gt, values: ['2']}]}"));

        assertThat(stage.why("p")).contains("2 node(s) didn't match Pod's node affinity/selector.");
        assertThat(stage.remedies("p")).containsExactly("plain: it must have disk=ssd", "ssd: it must have gen Gt [2]");
        assertThat(stage.node("ssd", labels("disk: ssd, gen: '3'")).where("p")).isEqualTo("ssd");
    }

    @Test
    void of_a_daemons_pod_only_its_own_node_is_looked_at() {
        String own = "{key: metadata.name, operator: In, values: [%s]}";
        stage.node("a").node("b").node("c");

        stage.pod("fits", affinity("{matchFields: [" + own.formatted("b") + "]}"))
                .pod("large", requests("cpu: 5"), affinity("{matchFields: [" + own.formatted("b") + "]}"))
                .pod("torn", affinity("{matchFields: [" + own.formatted("a") + ", " + own.formatted("b") + "]}"));

        assertThat(stage.where("fits")).isEqualTo("b");
        assertThat(stage.placed("fits").rejections()).isEmpty();
        assertThat(stage.why("large"))
                .contains(": 1 Insufficient cpu, 2 node(s) didn't satisfy plugin(s) [NodeAffinity].");
        assertThat(stage.why("torn")).startsWith("0/3 nodes are available: pod affinity terms conflict.");
    }

    @Test
    void a_cordoned_node_takes_only_a_pod_that_tolerates_it() {
        stage.node("n", spec("unschedulable: true")).pod("plain");

        stage.pod("tolerant", spec("tolerations: [{key: node.kubernetes.io/unschedulable, operator: Exists}]"));

        assertThat(stage.why("plain")).startsWith("0/1 nodes are available: 1 node(s) were unschedulable.");
        assertThat(stage.where("tolerant")).isEqualTo("n");
        assertThat(stage.node("n").where("plain")).isEqualTo("n");
    }

    @Test
    void a_soft_taint_is_avoided_and_a_toleration_that_is_added_helps() {
        stage.node("a-soft", spec("taints: [{key: spot, effect: PreferNoSchedule}]"))
                .node("b-plain")
                .pod("p");
        assertThat(stage.scores("p", "TaintToleration")).isEqualTo(Map.of("a-soft", 0L, "b-plain", 300L));

        stage.removeNode("a-soft")
                .node("b-plain", spec("taints: [{key: hard, effect: NoExecute}]"))
                .pod("q");
        assertThat(stage.where("q")).isNull();
        assertThat(stage.pod("q", spec("tolerations: [{operator: Exists}]")).where("q"))
                .isEqualTo("b-plain");
    }

    @Test
    void two_pods_cannot_share_a_host_port_of_overlapping_addresses() {
        String port = spec("containers: [{name: main, ports: [{containerPort: 80, hostPort: 8080, hostIP: '%s'}]}]");

        stage.node("n").pod("first", port.formatted("127.0.0.1")).pod("everywhere", port.formatted("0.0.0.0"));

        assertThat(stage.why("everywhere")).contains("1 node(s) didn't have free ports for the requested pod ports");
        assertThat(stage.remedies("everywhere"))
                .containsExactly("n: default/first must release the host port 8080/TCP");
        assertThat(stage.pod("elsewhere", port.formatted("127.0.0.2")).where("elsewhere"))
                .isEqualTo("n");
    }

    @Test
    void a_large_image_draws_a_pod_also_if_it_is_that_of_a_volume() {
        stage.node("cold").node("warm", "status: {images: [{names: ['model:latest'], sizeBytes: 2097152000}]}");

        stage.pod("p", spec("volumes: [{name: v, image: {reference: model}}]"));

        assertThat(stage.scores("p", "ImageLocality")).isEqualTo(Map.of("cold", 0L, "warm", 49L));
    }

    @Test
    void a_pod_waits_for_an_agent_that_declares_what_it_needs() {
        stage.node("n")
                .pod("p", spec("containers: [{name: main, restartPolicyRules: [{action: RestartAllContainers}]}]"));

        assertThat(stage.why("p")).contains("1 node(s) didn't match Pod's required features");
        assertThat(stage.node("n", "status: {declaredFeatures: [RestartAllContainersOnContainerExits]}")
                        .where("p"))
                .isEqualTo("n");
    }

    @Test
    void a_gated_pod_and_one_of_another_scheduler_are_not_tried() {
        stage.node("n")
                .pod("gated", spec("schedulingGates: [{name: quota}]"))
                .pod("foreign", spec("schedulerName: other"));

        assertThat(stage.why("gated")).isNull();
        assertThat(stage.why("foreign")).isNull();
        assertThat(stage.pod("gated").where("gated")).isEqualTo("n");
    }

    @Test
    void in_a_large_cluster_the_search_ends_early_and_begins_where_the_last_one_ended() {
        IntStream.range(0, 250).forEach(number -> stage.node("n" + (100 + number)));

        stage.pod("first").pod("second");

        assertThat(stage.placed("first").feasible()).isEqualTo(120);
        assertThat(stage.where("first")).isEqualTo("n100");
        assertThat(stage.where("second")).isEqualTo("n220");
    }

    @Test
    void each_profile_has_its_own_plugins_weights_and_nodes() {
        SchedulerTestHarness own = new SchedulerTestHarness("""
                profiles:
                - schedulerName: default-scheduler
                - schedulerName: batch
                  plugins: {filter: {disabled: [{name: TaintToleration}]}, score: {disabled: [{name: '*'}], enabled: [{name: NodeResourcesFit, weight: 7}]}}
                  pluginConfig:
                  - name: NodeAffinity
                    args: {addedAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: batch, operator: Exists}]}]}}}
                """);
        own.node("web").pod("job", spec("schedulerName: batch"), requests("cpu: 2, memory: 4Gi"));
        assertThat(own.why("job")).contains("1 node(s) didn't match scheduler-enforced node affinity");

        own.node("cheap", labels("batch: 'yes'"), spec("taints: [{key: spot, effect: NoSchedule}]"))
                .pod("plain");

        assertThat(own.where("job")).isEqualTo("cheap");
        assertThat(own.placed("job").candidates().get(0).scores()).isEqualTo(Map.of("NodeResourcesFit", 350L));
        assertThat(own.where("plain")).isEqualTo("web");
    }
}
