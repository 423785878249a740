package org.nakhoda.controllers.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeLifecycleTest {
    private static Node node(String ready) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName("n1")
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .withLastHeartbeatTime("2026-11-22T11:59:00Z")
                .withLastTransitionTime("2026-11-22T08:00:00Z")
                .endCondition()
                .endStatus()
                .build();
    }

    private static List<String> taints(Node node, boolean mayEvict) {
        return NodeConditionAndTaintPlan.taints(node, NodeConditionAndTaintPlan.conditions(node), mayEvict, NOON)
                .stream()
                .map(taint -> taint.getKey() + ":" + taint.getEffect())
                .toList();
    }

    @Test
    void aSilentNodesConditionsBecomeUnknown() {
        List<NodeCondition> conditions =
                NodeConditionAndTaintPlan.silent(NodeConditionAndTaintPlan.conditions(node("True")), NOON);

        assertThat(conditions)
                .extracting(NodeCondition::getType)
                .containsExactly("Ready", "MemoryPressure", "DiskPressure", "PIDPressure");
        assertThat(conditions).extracting(NodeCondition::getStatus).containsOnly("Unknown");
        assertThat(conditions.get(0).getReason()).isEqualTo("NodeStatusUnknown");
        assertThat(conditions.get(0).getLastHeartbeatTime()).isEqualTo("2026-11-22T11:59:00Z");
        assertThat(conditions.get(1).getReason()).isEqualTo("NodeStatusNeverUpdated");
        assertThat(NodeConditionAndTaintPlan.silent(conditions, NOON.plusSeconds(60)))
                .isEqualTo(conditions);
    }

    @Test
    void aReadyNodeHasNoTaintsAndKeepsThoseOfOthers() {
        Node node = node("True");
        Taint foreign =
                new TaintBuilder().withKey("dedicated").withEffect("NoSchedule").build();
        node.getSpec()
                .setTaints(List.of(
                        foreign,
                        new TaintBuilder()
                                .withKey(NodeConditionAndTaintPlan.UNREACHABLE)
                                .withEffect("NoExecute")
                                .build()));

        assertThat(NodeConditionAndTaintPlan.taints(node, NodeConditionAndTaintPlan.conditions(node), false, NOON))
                .containsExactly(foreign);
    }

    @Test
    void aNodeThatIsNotReadyTakesNoPodsAndLosesItsOwnWhenTheTimeHasCome() {
        assertThat(taints(node("False"), false)).containsExactly("node.kubernetes.io/not-ready:NoSchedule");
        assertThat(taints(node("False"), true))
                .containsExactly("node.kubernetes.io/not-ready:NoSchedule", "node.kubernetes.io/not-ready:NoExecute");
        assertThat(taints(node("Unknown"), true))
                .containsExactly(
                        "node.kubernetes.io/unreachable:NoSchedule", "node.kubernetes.io/unreachable:NoExecute");
    }

    @Test
    void aTaintKeepsTheTimeSinceWhenItStands() {
        Node node = node("Unknown");
        node.getSpec()
                .setTaints(
                        NodeConditionAndTaintPlan.taints(node, NodeConditionAndTaintPlan.conditions(node), true, NOON));

        assertThat(NodeConditionAndTaintPlan.taints(
                        node, NodeConditionAndTaintPlan.conditions(node), false, NOON.plusSeconds(100)))
                .isEqualTo(node.getSpec().getTaints());
    }

    @Test
    void aCordonedNodeIsTainted() {
        Node node = node("True");
        node.getSpec().setUnschedulable(true);

        assertThat(taints(node, false)).containsExactly("node.kubernetes.io/unschedulable:NoSchedule");
    }

    @Test
    void noPodIsDrivenAwayWhenNobodyIsWell() {
        assertThat(EvictionRateLimiter.between(1, 1)).isEmpty();
        assertThat(EvictionRateLimiter.between(3, 1)).contains(Duration.ofSeconds(10));
        assertThat(EvictionRateLimiter.between(5, 3)).isEmpty();
        assertThat(EvictionRateLimiter.between(100, 60)).contains(Duration.ofSeconds(100));
        assertThat(EvictionRateLimiter.allows(3, 1, NOON.minusSeconds(9), NOON)).isFalse();
        assertThat(EvictionRateLimiter.allows(3, 1, NOON.minusSeconds(10), NOON))
                .isTrue();
    }

    private static Toleration tolerating(String key, Long seconds) {
        return new TolerationBuilder()
                .withKey(key)
                .withOperator("Exists")
                .withEffect("NoExecute")
                .withTolerationSeconds(seconds)
                .build();
    }

    @Test
    void aPodStaysForAsLongAsItTolerates() {
        List<Taint> taints = List.of(
                new TaintBuilder()
                        .withKey(NodeConditionAndTaintPlan.UNREACHABLE)
                        .withEffect("NoExecute")
                        .build(),
                new TaintBuilder().withKey("dedicated").withEffect("NoSchedule").build());
        Toleration fiveMinutes = tolerating(NodeConditionAndTaintPlan.UNREACHABLE, 300L);
        Toleration everything = tolerating("", null);

        assertThat(NoExecuteDeadline.limit(List.of(), taints)).contains(Duration.ZERO);
        assertThat(NoExecuteDeadline.limit(List.of(tolerating("other", null)), taints))
                .contains(Duration.ZERO);
        assertThat(NoExecuteDeadline.limit(List.of(fiveMinutes), taints)).contains(Duration.ofMinutes(5));
        assertThat(NoExecuteDeadline.limit(List.of(tolerating(NodeConditionAndTaintPlan.UNREACHABLE, -1L)), taints))
                .contains(Duration.ZERO);
        assertThat(NoExecuteDeadline.limit(List.of(everything), taints)).isEmpty();
        assertThat(NoExecuteDeadline.limit(List.of(everything, fiveMinutes), taints))
                .isEmpty();
        assertThat(NoExecuteDeadline.limit(List.of(), taints.subList(1, 2))).isEmpty();
    }

    @Test
    void nodesMayKeepWhatTheyHaveReadForLongerInALargeCluster() {
        assertThat(CacheTtlByClusterSize.seconds(1, null)).isEqualTo("0");
        assertThat(CacheTtlByClusterSize.seconds(101, "0")).isEqualTo("15");
        assertThat(CacheTtlByClusterSize.seconds(95, "15")).isEqualTo("15");
        assertThat(CacheTtlByClusterSize.seconds(95, "0")).isEqualTo("0");
        assertThat(CacheTtlByClusterSize.seconds(89, "15")).isEqualTo("0");
        assertThat(CacheTtlByClusterSize.seconds(5000, "by hand")).isEqualTo("300");
    }
}
