package org.nakhoda.controllers.daemonset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;
import static org.nakhoda.controllers.pod.PodFixtures.inPhase;
import static org.nakhoda.controllers.pod.PodFixtures.pod;
import static org.nakhoda.controllers.pod.PodFixtures.readyPod;
import static org.nakhoda.controllers.pod.PodFixtures.terminating;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DaemonSetPlanTest {
    private static final RollingUpdateBudget ONE_AWAY = new RollingUpdateBudget(0, 1, Duration.ZERO);
    private static final RollingUpdateBudget ONE_MORE = new RollingUpdateBudget(1, 0, Duration.ZERO);

    private final DaemonSet set = new DaemonSetBuilder()
            .withNewMetadata()
            .withNamespace("shop")
            .withName("log")
            .withUid("uid-log")
            .endMetadata()
            .withNewSpec()
            .withNewTemplate()
            .withNewSpec()
            .addToNodeSelector("disk", "ssd")
            .endSpec()
            .endTemplate()
            .endSpec()
            .build();

    private static Node node(String disk, String taint, String effect) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName("one")
                .addToLabels("disk", disk)
                .endMetadata()
                .withNewSpec()
                .addNewTaint(effect, taint, null, null)
                .endSpec()
                .build();
    }

    private static Pod ready(String name, String hash) {
        return new PodBuilder(readyPod(name, "one", NOON.minusSeconds(60)))
                .editMetadata()
                .addToLabels(DaemonSetPodFactory.HASH, hash)
                .endMetadata()
                .build();
    }

    private static DaemonSetNodeState site(String node, Pod... pods) {
        return new DaemonSetNodeState(node, true, true, List.of(pods));
    }

    private static DaemonSetPlan upkeep(RollingUpdateBudget budget, DaemonSetNodeState... sites) {
        return DaemonSetPlan.upkeep(List.of(sites), List.of(), "new", budget, node -> true, NOON);
    }

    private static List<String> names(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getName()).toList();
    }

    @Test
    void aDaemonStartsWhereItIsWantedEvenIfTheNodeIsNotWell() {
        assertThat(DaemonSetNodeState.of(set, node("ssd", "node.kubernetes.io/not-ready", "NoExecute"), List.of()))
                .matches(site -> site.runs() && site.stays());
        assertThat(DaemonSetNodeState.of(set, node("ssd", "gpu", "NoSchedule"), List.of()))
                .matches(site -> !site.runs() && site.stays());
        assertThat(DaemonSetNodeState.of(set, node("ssd", "gpu", "NoExecute"), List.of()))
                .matches(site -> !site.runs() && !site.stays());
        assertThat(DaemonSetNodeState.of(set, node("hdd", "gpu", "PreferNoSchedule"), List.of()))
                .matches(site -> !site.runs() && !site.stays());
    }

    @Test
    void theSchedulerCanBindADaemonToItsNodeOnly() {
        Pod made = DaemonSetPodFactory.forNode(set, pod("log-x"), "abc", "two");

        assertThat(made.getSpec().getNodeName()).isNull();
        assertThat(DaemonSetPodFactory.node(made)).contains("two");
        assertThat(made.getSpec().getTolerations()).hasSize(6);
    }

    @Test
    void eachNodeHasOnePod() {
        DaemonSetPlan plan = upkeep(
                ONE_AWAY,
                site("empty"),
                site("double", ready("a", "new"), ready("b", "new")),
                site("going", terminating(ready("c", "new"))),
                site("ended", inPhase(pod("d"), "Failed")),
                new DaemonSetNodeState("closed", false, false, List.of(ready("e", "new"))));

        assertThat(plan.create()).containsExactly("empty");
        assertThat(names(plan.delete())).containsExactly("b", "d", "e");
    }

    @Test
    void anUpdateReplacesWhatIsOfNoUseFirst() {
        Pod broken = pod("broken");
        DaemonSetPlan plan = DaemonSetPlan.update(
                List.of(site("one", ready("a", "old")), site("two", broken), site("three", ready("c", "old"))),
                "new",
                ONE_AWAY,
                NOON);

        assertThat(names(plan.delete())).containsExactly("broken");
        assertThat(names(DaemonSetPlan.update(
                                List.of(site("one", ready("a", "old")), site("two", ready("b", "old"))),
                                "new",
                                ONE_AWAY,
                                NOON)
                        .delete()))
                .containsExactly("a");
    }

    @Test
    void withSurgeTheOldPodGoesWhenTheNewOneIsThere() {
        DaemonSetPlan plan = DaemonSetPlan.update(
                List.of(site("one", ready("a", "old")), site("two", ready("b", "old"))), "new", ONE_MORE, NOON);
        assertThat(plan.create()).containsExactly("one");
        assertThat(plan.delete()).isEmpty();

        assertThat(names(upkeep(ONE_MORE, site("one", ready("a", "old"), ready("c", "new")))
                        .delete()))
                .containsExactly("a");
        assertThat(upkeep(ONE_MORE, site("one", ready("a", "old"), pod("c"))).delete())
                .noneMatch(pod -> pod.getMetadata().getName().equals("a"));
    }

    @Test
    void aFailureIsRetriedSoonAtFirstAndThenLater() {
        FailedPodBackoff pace = new FailedPodBackoff();

        assertThat(pace.untilRetry("here", NOON)).isZero();
        assertThat(pace.untilRetry("here", NOON)).isEqualTo(Duration.ofSeconds(1));
        assertThat(pace.untilRetry("there", NOON)).isZero();
        assertThat(pace.untilRetry("here", NOON.plusSeconds(1))).isZero();
        assertThat(pace.untilRetry("here", NOON.plusSeconds(1))).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void theStatusCountsNodes() {
        DaemonSetStatus status = DaemonSetStatusCalculator.of(
                set,
                List.of(
                        site("one", ready("a", "new")),
                        site("two", ready("b", "old")),
                        site("three"),
                        new DaemonSetNodeState("four", false, true, List.of(ready("d", "new")))),
                "new",
                ONE_AWAY,
                NOON);

        assertThat(status.getDesiredNumberScheduled()).isEqualTo(3);
        assertThat(status.getCurrentNumberScheduled()).isEqualTo(2);
        assertThat(status.getUpdatedNumberScheduled()).isEqualTo(1);
        assertThat(status.getNumberMisscheduled()).isEqualTo(1);
        assertThat(status.getNumberUnavailable()).isEqualTo(1);
    }

    @Test
    void aTimeLimitInTheTemplateDoesNotDriveADaemonFromANodeThatIsNotReady() {
        set.getSpec()
                .getTemplate()
                .getSpec()
                .getTolerations()
                .add(new Toleration("NoExecute", "node.kubernetes.io/not-ready", "Exists", 300L, null));

        assertThat(DaemonSetPodFactory.tolerations(set.getSpec().getTemplate().getSpec()))
                .hasSize(6)
                .allMatch(toleration -> toleration.getTolerationSeconds() == null);
    }

    @Test
    void aDaemonThatHasEndedAndIsOnItsWayOutHoldsUpNobody() {
        Pod ended = terminating(inPhase(pod("log-x"), "Failed"));
        DaemonSetNodeState site = DaemonSetNodeState.of(set, node("ssd", "gpu", "PreferNoSchedule"), List.of(ended));

        assertThat(upkeep(ONE_AWAY, site).create()).containsExactly("one");
    }

    @Test
    void whoeverTurnsToOnDeleteGetsNoSecondPodPerNode() {
        DaemonSet onDelete = new DaemonSetBuilder(set)
                .editSpec()
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .withNewRollingUpdate()
                .withMaxSurge(new IntOrString(1))
                .withMaxUnavailable(new IntOrString(0))
                .endRollingUpdate()
                .endUpdateStrategy()
                .endSpec()
                .build();

        assertThat(RollingUpdateBudget.of(onDelete, 3).surge()).isZero();
    }
}
