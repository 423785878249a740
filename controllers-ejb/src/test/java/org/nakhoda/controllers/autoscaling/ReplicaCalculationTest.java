package org.nakhoda.controllers.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.controllers.autoscaling.WorkloadFixtures.pod;
import static org.nakhoda.controllers.autoscaling.WorkloadFixtures.startedAt;
import static org.nakhoda.controllers.autoscaling.WorkloadFixtures.unreadySince;
import static org.nakhoda.controllers.autoscaling.WorkloadFixtures.usage;
import static org.nakhoda.controllers.autoscaling.WorkloadFixtures.workload;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;
import static org.nakhoda.controllers.pod.PodFixtures.inPhase;
import static org.nakhoda.controllers.pod.PodFixtures.terminating;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehaviorBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpecBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplicaCalculationTest {
    private static PodMetricReplicaCalculator demand(ScaleTarget workload, Map<String, PodMetric> usage, int percent)
            throws MetricUnavailableException {
        return PodMetricReplicaCalculator.of(
                workload,
                usage,
                true,
                UsageRatioCalculator.utilization(percent, PodResourceRequests.of(workload.pods(), "cpu", "")));
    }

    @Test
    void podsThatUseTwiceWhatTheyShouldAreDoubled() throws MetricUnavailableException {
        PodMetricReplicaCalculator demand = demand(workload(pod("a"), pod("b"), pod("c")), usage(500, 600, 700), 30);

        assertThat(demand.replicas()).isEqualTo(6);
        assertThat(demand.level().utilization()).isEqualTo(60);
        assertThat(demand.level().average()).isEqualTo(600);
    }

    @Test
    void aTenthMoreOrLessChangesNothingUnlessTheBehaviorSaysSo() throws MetricUnavailableException {
        ScaleTarget usual = workload(pod("a"), pod("b"), pod("c"));
        Tolerance strict = Tolerance.of(new HorizontalPodAutoscalerBehaviorBuilder()
                .withNewScaleUp()
                .withTolerance(new Quantity("50m"))
                .endScaleUp()
                .build());

        assertThat(demand(usual, usage(540, 540, 540), 50).replicas()).isEqualTo(3);
        assertThat(demand(new ScaleTarget(usual.pods(), 3, 3, strict, NOON), usage(540, 540, 540), 50)
                        .replicas())
                .isEqualTo(4);
        assertThat(strict.covers(0.91)).isTrue();
    }

    @Test
    void podsWithoutAMeasureHoldBackEachChange() throws MetricUnavailableException {
        ScaleTarget four = workload(pod("a"), pod("b"), pod("c"), pod("d"));

        assertThat(demand(four, usage(1000, 1000, 1000), 50).replicas()).isEqualTo(6);
        assertThat(demand(four, usage(100, 100, 100), 50).replicas()).isEqualTo(3);
        assertThat(demand(four, usage(100, 100), 50).replicas()).isEqualTo(4);
    }

    @Test
    void podsThatAreStillToComeCountAsIdleWhenMoreAreWanted() throws MetricUnavailableException {
        ScaleTarget growing = workload(pod("a"), inPhase(pod("b"), "Pending"), inPhase(pod("c"), "Pending"));

        assertThat(demand(growing, usage(1000), 50).replicas()).isEqualTo(3);
        assertThat(demand(growing, usage(1000), 20).replicas()).isEqualTo(5);
    }

    @Test
    void whatAPodUsesToStartIsNotItsShare() throws MetricUnavailableException {
        Pod starting = unreadySince(startedAt(pod("b"), NOON.minusSeconds(60)), NOON.minusSeconds(60));
        Pod justReady = startedAt(
                org.nakhoda.controllers.pod.PodFixtures.readyPod("b", "one", NOON.minusSeconds(10)),
                NOON.minusSeconds(60));
        Pod neverReady = unreadySince(pod("b"), NOON.minusSeconds(1800));
        Pod brokenLater = unreadySince(pod("b"), NOON.minusSeconds(300));

        for (Pod ignored : List.of(starting, justReady, neverReady)) {
            assertThat(PodsByMetricState.of(List.of(pod("a"), ignored), usage(500, 4000), true, NOON))
                    .isEqualTo(new PodsByMetricState(Map.of("a", 500L), Set.of("b"), Set.of()));
        }
        assertThat(PodsByMetricState.of(List.of(brokenLater), usage(0, 4000), true, NOON)
                        .measured())
                .containsEntry("b", 4000L);
        assertThat(PodsByMetricState.of(List.of(starting), usage(0, 4000), false, NOON)
                        .measured())
                .containsEntry("b", 4000L);
    }

    @Test
    void thatNoPodIsReadyIsToldBeforeWhatTheyRequest() {
        MetricSpec memory = new MetricSpecBuilder()
                .withType("Resource")
                .withNewResource()
                .withName("memory")
                .withNewTarget()
                .withAverageUtilization(50)
                .endTarget()
                .endResource()
                .build();

        assertThatThrownBy(() -> MetricEvaluator.propose(memory, MetricReading.ofPods(Map.of()), workload(pod("a"))))
                .hasMessage("did not receive metrics for targeted pods (pods might be unready)");
        assertThatThrownBy(() -> MetricEvaluator.propose(memory, MetricReading.ofPods(usage(1)), workload(pod("a"))))
                .hasMessage("missing request for memory in container app of Pod a");
    }

    @Test
    void podsThatFailedOrGoDoNotCount() throws MetricUnavailableException {
        ScaleTarget shrinking = workload(pod("a"), inPhase(pod("b"), "Failed"), terminating(pod("c")));

        assertThat(demand(shrinking, usage(1000, 0, 0), 50).replicas()).isEqualTo(2);
    }

    @Test
    void aContainerWithoutARequestEndsTheCalculationByName() {
        Pod half = new PodBuilder(pod("web-1"))
                .editSpec()
                .addNewContainer()
                .withName("proxy")
                .endContainer()
                .endSpec()
                .build();

        assertThatThrownBy(() -> PodResourceRequests.of(List.of(half), "cpu", ""))
                .hasMessage("missing request for cpu in container proxy of Pod web-1");
        assertThatThrownBy(() -> PodResourceRequests.of(List.of(half), "cpu", "log"))
                .hasMessage("container log not found in Pod web-1");
    }

    @Test
    void sidecarsAndThePodsOwnRequestsCount() throws MetricUnavailableException {
        Pod withSidecar = new PodBuilder(pod("a"))
                .editSpec()
                .addNewInitContainer()
                .withName("setup")
                .endInitContainer()
                .addNewInitContainer()
                .withName("proxy")
                .withRestartPolicy("Always")
                .withNewResources()
                .addToRequests("cpu", new Quantity("250m"))
                .endResources()
                .endInitContainer()
                .endSpec()
                .build();
        Pod asAWhole = new PodBuilder(withSidecar)
                .editSpec()
                .withNewResources()
                .addToRequests("cpu", new Quantity("2"))
                .endResources()
                .endSpec()
                .build();

        assertThat(PodResourceRequests.of(List.of(withSidecar), "cpu", "")).containsEntry("a", 1250L);
        assertThat(PodResourceRequests.of(List.of(withSidecar), "cpu", "proxy")).containsEntry("a", 250L);
        assertThat(PodResourceRequests.of(List.of(asAWhole), "cpu", "")).containsEntry("a", 2000L);
        assertThat(PodResourceRequests.of(List.of(asAWhole), "cpu", "app")).containsEntry("a", 1000L);
    }

    @Test
    void aQueueTwiceTooLongDoublesTheReadyPods() throws MetricUnavailableException {
        ScaleTarget three = workload(pod("a"), pod("b"), unreadySince(pod("c"), NOON));

        assertThat(ObjectMetricReplicaCalculator.ofValue(three, 200_000, 100_000))
                .isEqualTo(new ObjectMetricReplicaCalculator(4, 200_000));
        assertThat(ObjectMetricReplicaCalculator.ofValue(three, 105_000, 100_000))
                .isEqualTo(new ObjectMetricReplicaCalculator(3, 105_000));
    }

    @Test
    void aPodForEachPartOfTheQueue() {
        ScaleTarget three = workload(pod("a"), pod("b"), pod("c"));

        assertThat(ObjectMetricReplicaCalculator.ofAverage(three, 200_000, 30_000))
                .isEqualTo(new ObjectMetricReplicaCalculator(7, 66_667));
        assertThat(ObjectMetricReplicaCalculator.ofAverage(three, 95_000, 30_000))
                .isEqualTo(new ObjectMetricReplicaCalculator(3, 31_667));
    }
}
