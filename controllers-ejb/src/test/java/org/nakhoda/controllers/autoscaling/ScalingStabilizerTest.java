package org.nakhoda.controllers.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRulesBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpecBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpecBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScalingStabilizerTest {
    private static final ScalingHistory NOTHING = new ScalingHistory(List.of(), List.of(), List.of());

    private static HorizontalPodAutoscalerSpec between(int least, int most) {
        return new HorizontalPodAutoscalerSpecBuilder()
                .withMinReplicas(least)
                .withMaxReplicas(most)
                .build();
    }

    private static HorizontalPodAutoscalerSpec with(HPAScalingRules up, HPAScalingRules down) {
        return new HorizontalPodAutoscalerSpecBuilder(between(1, 1000))
                .withNewBehavior()
                .withScaleUp(up)
                .withScaleDown(down)
                .endBehavior()
                .build();
    }

    private static HPAScalingRulesBuilder rules(int window, String type, int value, int period) {
        return new HPAScalingRulesBuilder()
                .withStabilizationWindowSeconds(window)
                .addNewPolicy()
                .withType(type)
                .withValue(value)
                .withPeriodSeconds(period)
                .endPolicy();
    }

    private static ScalingStabilizer size(
            HorizontalPodAutoscalerSpec spec, int present, int recommended, ScalingHistory history) {
        return ScalingStabilizer.of(spec, present, recommended, history, NOON);
    }

    private static void assertSize(ScalingStabilizer sizing, int replicas, String steady, String limited) {
        assertThat(sizing.replicas()).isEqualTo(replicas);
        assertThat(sizing.steady().reason()).isEqualTo(steady);
        assertThat(sizing.limited().reason()).isEqualTo(limited);
        assertThat(sizing.limited().holds()).isEqualTo(!limited.equals("DesiredWithinRange"));
    }

    @Test
    void oneStepDoublesAtMostAndAllowsFourInAnyCase() {
        assertSize(size(between(1, 100), 1, 50, NOTHING), 4, "ReadyForNewScale", "ScaleUpLimit");
        assertSize(size(between(1, 100), 10, 50, NOTHING), 20, "ReadyForNewScale", "ScaleUpLimit");
        assertSize(size(between(1, 15), 10, 50, NOTHING), 15, "ReadyForNewScale", "TooManyReplicas");
        assertSize(size(between(3, 15), 10, 2, NOTHING), 3, "ReadyForNewScale", "TooFewReplicas");
        assertSize(size(between(1, 15), 10, 12, NOTHING), 12, "ReadyForNewScale", "DesiredWithinRange");
    }

    @Test
    void aWorkloadShrinksOnlyToWhatWasEnoughForFiveMinutes() {
        ScalingHistory busy = NOTHING.recommending(9, NOON.minusSeconds(301)).recommending(6, NOON.minusSeconds(200));

        assertSize(size(between(1, 100), 10, 2, busy), 6, "ScaleDownStabilized", "DesiredWithinRange");
    }

    @Test
    void aRestartAloneShrinksNothing() {
        ScalingHistory fresh = ScalingHistory.startingWith(10, NOON.minusSeconds(299));

        assertThat(size(between(1, 100), 10, 2, fresh).replicas()).isEqualTo(10);
        assertThat(ScalingStabilizer.of(between(1, 100), 10, 2, fresh, NOON.plusSeconds(1))
                        .replicas())
                .isEqualTo(2);
    }

    @Test
    void aBehaviorWithoutRulesGrowsByFourOrDoublesEachQuarterOfAMinute() {
        HorizontalPodAutoscalerSpec spec = with(null, null);

        assertSize(size(spec, 1, 50, NOTHING), 5, "ReadyForNewScale", "ScaleUpLimit");
        assertSize(size(spec, 10, 50, NOTHING), 20, "ReadyForNewScale", "ScaleUpLimit");
        assertThat(size(spec, 20, 50, NOTHING.resized(10, 20, NOON.minusSeconds(14)))
                        .replicas())
                .isEqualTo(20);
        assertThat(size(spec, 20, 50, NOTHING.resized(10, 20, NOON.minusSeconds(15)))
                        .replicas())
                .isEqualTo(40);
    }

    @Test
    void policiesCountWhatWasDoneInTheirPeriod() {
        HorizontalPodAutoscalerSpec spec =
                with(null, rules(0, "Percent", 10, 60).build());

        assertSize(size(spec, 100, 5, NOTHING), 90, "ReadyForNewScale", "ScaleDownLimit");
        assertThat(size(spec, 95, 5, NOTHING.resized(100, 95, NOON.minusSeconds(30)))
                        .replicas())
                .isEqualTo(90);
        assertThat(size(spec, 90, 5, NOTHING.resized(100, 90, NOON.minusSeconds(30)))
                        .replicas())
                .isEqualTo(90);
    }

    @Test
    void theSelectedPolicyDecides() {
        HPAScalingRulesBuilder both = rules(0, "Pods", 5, 60)
                .addNewPolicy()
                .withType("Percent")
                .withValue(10)
                .withPeriodSeconds(60)
                .endPolicy();

        assertThat(size(with(both.withSelectPolicy("Max").build(), null), 20, 90, NOTHING)
                        .replicas())
                .isEqualTo(25);
        assertThat(size(with(both.withSelectPolicy("Min").build(), null), 20, 90, NOTHING)
                        .replicas())
                .isEqualTo(22);
        assertThat(size(with(null, both.withSelectPolicy("Max").build()), 20, 1, NOTHING)
                        .replicas())
                .isEqualTo(15);
        assertThat(size(with(null, both.withSelectPolicy("Min").build()), 20, 1, NOTHING)
                        .replicas())
                .isEqualTo(18);
        assertSize(
                size(with(null, both.withSelectPolicy("Disabled").build()), 20, 1, NOTHING),
                20,
                "ReadyForNewScale",
                "ScaleDownLimit");
    }

    @Test
    void aPeakShorterThanTheWindowAddsNothing() {
        HorizontalPodAutoscalerSpec patient = with(rules(60, "Percent", 100, 15).build(), null);
        ScalingHistory calm = NOTHING.recommending(3, NOON.minusSeconds(45));

        assertSize(size(patient, 3, 6, calm), 3, "ScaleUpStabilized", "DesiredWithinRange");
        assertThat(ScalingStabilizer.of(patient, 3, 6, calm, NOON.plusSeconds(15))
                        .replicas())
                .isEqualTo(6);
    }

    private static MetricReplicaProposal wanting(int replicas, String metric) {
        return new MetricReplicaProposal(replicas, metric, new MetricStatus(), Optional.empty());
    }

    @Test
    void theMetricThatAsksForMostWins() {
        CombinedReplicaRecommendation both =
                CombinedReplicaRecommendation.of(List.of(wanting(3, "cpu"), wanting(5, "queue")), 4);

        assertThat(both.replicas()).contains(5);
        assertThat(both.metric()).isEqualTo("queue");
    }

    @Test
    void aMetricThatSaysNothingStopsShrinkingOnly() {
        MetricSpec external = new MetricSpecBuilder()
                .withType("External")
                .withNewExternal()
                .withNewMetric()
                .withName("queue")
                .endMetric()
                .withNewTarget()
                .endTarget()
                .endExternal()
                .build();
        MetricReplicaProposal silent = MetricReplicaProposal.none(external, "no answer");

        assertThat(CombinedReplicaRecommendation.of(List.of(silent, wanting(5, "cpu")), 4)
                        .replicas())
                .contains(5);
        CombinedReplicaRecommendation fewer = CombinedReplicaRecommendation.of(List.of(wanting(3, "cpu"), silent), 4);
        assertThat(fewer.replicas()).isEmpty();
        assertThat(fewer.active())
                .isEqualTo(AutoscalerCondition.active(
                        false,
                        "FailedGetExternalMetric",
                        "the HPA was unable to compute the replica count:"
                                + " failed to get external metric queue: no answer"));
        assertThat(fewer.statuses()).hasSize(2);
    }
}
