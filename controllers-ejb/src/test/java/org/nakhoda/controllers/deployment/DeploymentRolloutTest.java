package org.nakhoda.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeploymentRolloutTest {
    private static Deployment deployment(int replicas, Object maxSurge, Object maxUnavailable) {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .withUid("u-web")
                .withGeneration(2L)
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withProgressDeadlineSeconds(600)
                .withRevisionHistoryLimit(2)
                .withNewStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withMaxSurge(new IntOrString(maxSurge))
                .withMaxUnavailable(new IntOrString(maxUnavailable))
                .endRollingUpdate()
                .endStrategy()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "web")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("web")
                .withImage("web:2")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static ReplicaSet set(String name, String image, int wanted, int available) {
        return new ReplicaSetBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .withCreationTimestamp("2026-11-22T0" + name.charAt(name.length() - 1) + ":00:00Z")
                .withGeneration(1L)
                .endMetadata()
                .withNewSpec()
                .withReplicas(wanted)
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "web")
                .addToLabels("pod-template-hash", name)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("web")
                .withImage(image)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .withNewStatus()
                .withReplicas(wanted)
                .withReadyReplicas(available)
                .withAvailableReplicas(available)
                .withObservedGeneration(1L)
                .endStatus()
                .build();
    }

    private static ReplicaSet annotated(ReplicaSet set, String... keysAndValues) {
        ReplicaSetBuilder builder = new ReplicaSetBuilder(set);
        for (int i = 0; i < keysAndValues.length; i += 2) {
            builder.editMetadata()
                    .addToAnnotations(keysAndValues[i], keysAndValues[i + 1])
                    .endMetadata();
        }
        return builder.build();
    }

    @Test
    void theCurrentSetIsTheOneWithTheDeploymentsTemplateWhateverItsHash() {
        DeploymentReplicaSets generations = DeploymentReplicaSets.of(
                deployment(3, 1, 1), List.of(set("web-2", "web:2", 1, 1), set("web-1", "web:1", 2, 2)));

        assertThat(generations.current().orElseThrow().getMetadata().getName()).isEqualTo("web-2");
        assertThat(generations.old())
                .extracting(set -> set.getMetadata().getName())
                .containsExactly("web-1");
    }

    @Test
    void surgeIsRoundedUpAndUnavailabilityDown() {
        Deployment quarter = deployment(3, "25%", "25%");
        assertThat(ReplicaArithmetic.maxSurge(quarter)).isEqualTo(1);
        assertThat(ReplicaArithmetic.maxUnavailable(quarter)).isZero();
        Deployment stuck = deployment(3, 0, "10%");
        assertThat(ReplicaArithmetic.maxUnavailable(stuck)).isEqualTo(1);
    }

    @Test
    void aNewSetGrowsOnlyIntoTheRoomThatSurgeGives() {
        Deployment deployment = deployment(4, 1, 0);
        List<ReplicaSet> old = List.of(set("web-1", "web:1", 4, 4));

        assertThat(RollingUpdatePlanner.currentSize(deployment, old, 0)).isEqualTo(1);
        assertThat(RollingUpdatePlanner.currentSize(deployment, List.of(), 0)).isEqualTo(4);
    }

    /** Plays a whole update, every pod becoming available in the next round, and checks both limits in every round. */
    @Test
    void anUpdateKeepsItsLimitsInEveryStepAndEnds() {
        Deployment deployment = deployment(10, "30%", "20%");
        ReplicaSet old = set("web-1", "web:1", 10, 10);
        ReplicaSet current = set("web-2", "web:2", 0, 0);
        List<String> steps = new ArrayList<>();
        for (int round = 0;
                round < 50 && (ReplicaArithmetic.wanted(old) > 0 || ReplicaArithmetic.available(current) < 10);
                round++) {
            DeploymentReplicaSets generations = new DeploymentReplicaSets(Optional.of(current), List.of(old));
            int size =
                    RollingUpdatePlanner.currentSize(deployment, generations.all(), ReplicaArithmetic.wanted(current));
            int oldSize = ReplicaArithmetic.wanted(old);
            if (size == ReplicaArithmetic.wanted(current)) {
                for (ReplicaSetResize step : RollingUpdatePlanner.shrinkOld(deployment, generations)) {
                    oldSize = step.size();
                }
            }
            int available = Math.min(ReplicaArithmetic.available(old), oldSize) + ReplicaArithmetic.available(current);
            assertThat(oldSize + size).as("surge in round %d", round).isLessThanOrEqualTo(13);
            assertThat(available).as("availability in round %d", round).isGreaterThanOrEqualTo(8);
            old = set("web-1", "web:1", oldSize, oldSize);
            current = set("web-2", "web:2", size, size);
            steps.add(oldSize + "+" + size);
        }
        assertThat(steps).last().isEqualTo("0+10");
    }

    @Test
    void brokenOldPodsGoBeforeGoodOnes() {
        Deployment deployment = deployment(4, 1, 1);
        DeploymentReplicaSets generations = new DeploymentReplicaSets(
                Optional.of(set("web-3", "web:2", 1, 1)),
                List.of(set("web-1", "web:0", 2, 0), set("web-2", "web:1", 2, 2)));

        assertThat(RollingUpdatePlanner.shrinkOld(deployment, generations))
                .extracting(step -> step.set().getMetadata().getName() + "=" + step.size())
                .containsExactly("web-1=0");
    }

    @Test
    void anUpdateThatNeverBecomesAvailableStopsAtItsLimit() {
        Deployment deployment = deployment(4, 1, 1);
        DeploymentReplicaSets generations = new DeploymentReplicaSets(
                Optional.of(set("web-2", "broken", 2, 0)), List.of(set("web-1", "web:1", 3, 3)));

        assertThat(RollingUpdatePlanner.currentSize(deployment, generations.all(), 2))
                .isEqualTo(2);
        assertThat(RollingUpdatePlanner.shrinkOld(deployment, generations)).isEmpty();
    }

    @Test
    void scalingInTheMiddleOfAnUpdateIsSharedInProportion() {
        Deployment deployment = deployment(20, 0, 1);
        ReplicaSet old = annotated(
                set("web-1", "web:1", 7, 7), RevisionAnnotations.DESIRED, "10", RevisionAnnotations.MOST, "10");
        ReplicaSet current = annotated(
                set("web-2", "web:2", 3, 3), RevisionAnnotations.DESIRED, "10", RevisionAnnotations.MOST, "10");
        DeploymentReplicaSets generations = new DeploymentReplicaSets(Optional.of(current), List.of(old));

        assertThat(ProportionalScaling.isDue(deployment, generations.all())).isTrue();
        assertThat(ProportionalScaling.plan(deployment, generations))
                .extracting(step -> step.set().getMetadata().getName() + "=" + step.size())
                .containsExactlyInAnyOrder("web-1=14", "web-2=6");
    }

    @Test
    void scalingToNothingEmptiesEverySet() {
        Deployment deployment = deployment(0, 1, 1);
        DeploymentReplicaSets generations = new DeploymentReplicaSets(
                Optional.of(set("web-2", "web:2", 3, 3)), List.of(set("web-1", "web:1", 7, 7)));

        assertThat(ProportionalScaling.plan(deployment, generations))
                .allMatch(step -> step.size() == 0)
                .hasSize(2);
    }

    @Test
    void aRollbackMakesAnOldSetTheNewestRevisionAndRemembersItsFormerNumber() {
        Map<String, String> annotations = RevisionAnnotations.forCurrent(
                deployment(3, 1, 1), Map.of(RevisionAnnotations.REVISION, "1", RevisionAnnotations.HISTORY, "0"), 4);

        assertThat(annotations)
                .containsEntry(RevisionAnnotations.REVISION, "4")
                .containsEntry(RevisionAnnotations.HISTORY, "0,1");
    }

    @Test
    void aCurrentSetKeepsItsRevision() {
        assertThat(RevisionAnnotations.forCurrent(deployment(3, 1, 1), Map.of(RevisionAnnotations.REVISION, "4"), 4))
                .containsEntry(RevisionAnnotations.REVISION, "4")
                .doesNotContainKey(RevisionAnnotations.HISTORY);
    }

    @Test
    void theOldestEmptySetsAreForgottenFirst() {
        List<ReplicaSet> old = List.of(
                annotated(set("web-1", "web:a", 0, 0), RevisionAnnotations.REVISION, "1"),
                annotated(set("web-2", "web:b", 0, 0), RevisionAnnotations.REVISION, "5"),
                annotated(set("web-3", "web:c", 0, 0), RevisionAnnotations.REVISION, "3"),
                annotated(set("web-4", "web:d", 2, 2), RevisionAnnotations.REVISION, "4"));

        assertThat(RevisionAnnotations.forgotten(deployment(3, 1, 1), old))
                .extracting(set -> set.getMetadata().getName())
                .containsExactly("web-1", "web-3");
    }

    @Test
    void progressIsToldUntilTheUpdateIsComplete() {
        Deployment deployment = deployment(2, 1, 0);
        ReplicaSet current = set("web-2", "web:2", 2, 1);
        DeploymentStatus first = DeploymentStatusCalculator.of(
                deployment, new DeploymentReplicaSets(Optional.of(current), List.of()), NOON);
        assertThat(reason(first)).isEqualTo(DeploymentStatusCalculator.SET_UPDATED);
        assertThat(available(first)).isEqualTo("False");

        deployment.setStatus(first);
        DeploymentStatus second = DeploymentStatusCalculator.of(
                deployment,
                new DeploymentReplicaSets(Optional.of(set("web-2", "web:2", 2, 2)), List.of()),
                NOON.plusSeconds(5));
        assertThat(reason(second)).isEqualTo(DeploymentStatusCalculator.NEW_SET_AVAILABLE);
        assertThat(available(second)).isEqualTo("True");
        assertThat(second.getUnavailableReplicas()).isZero();
    }

    @Test
    void anUpdateWithoutProgressIsGivenUpAfterItsDeadline() {
        Deployment deployment = deployment(2, 1, 0);
        DeploymentReplicaSets generations =
                new DeploymentReplicaSets(Optional.of(set("web-2", "web:2", 2, 0)), List.of());
        DeploymentStatus first = DeploymentStatusCalculator.of(deployment, generations, NOON);
        deployment.setStatus(first);
        assertThat(DeploymentStatusCalculator.checkAt(deployment, first)).contains(NOON.plusSeconds(601));

        DeploymentStatus patient = DeploymentStatusCalculator.of(deployment, generations, NOON.plusSeconds(600));
        assertThat(reason(patient)).isEqualTo(DeploymentStatusCalculator.SET_UPDATED);
        DeploymentStatus late = DeploymentStatusCalculator.of(deployment, generations, NOON.plusSeconds(601));
        assertThat(reason(late)).isEqualTo(DeploymentStatusCalculator.TIMED_OUT);
        assertThat(DeploymentStatusCalculator.checkAt(deployment, late)).isEmpty();
    }

    @Test
    void aCompleteDeploymentThatLosesAPodIsNotLate() {
        Deployment deployment = deployment(2, 1, 0);
        DeploymentStatus complete = DeploymentStatusCalculator.of(
                deployment, new DeploymentReplicaSets(Optional.of(set("web-2", "web:2", 2, 2)), List.of()), NOON);
        deployment.setStatus(complete);
        DeploymentStatus later = DeploymentStatusCalculator.of(
                deployment,
                new DeploymentReplicaSets(Optional.of(set("web-2", "web:2", 2, 1)), List.of()),
                NOON.plusSeconds(7000));

        assertThat(reason(later)).isEqualTo(DeploymentStatusCalculator.NEW_SET_AVAILABLE);
        assertThat(available(later)).isEqualTo("False");
    }

    @Test
    void aPausedDeploymentSaysSoAndHasNoDeadline() {
        Deployment deployment = deployment(2, 1, 0);
        deployment.getSpec().setPaused(true);
        Deployment paused = DeploymentController.withCondition(
                deployment, DeploymentStatusCalculator.pausing(deployment, NOON).orElseThrow());
        assertThat(reason(paused.getStatus())).isEqualTo(DeploymentStatusCalculator.PAUSED);
        assertThat(DeploymentStatusCalculator.pausing(paused, NOON)).isEmpty();

        paused.getSpec().setPaused(false);
        assertThat(DeploymentStatusCalculator.pausing(paused, NOON)
                        .orElseThrow()
                        .getReason())
                .isEqualTo(DeploymentStatusCalculator.RESUMED);
    }

    private static String reason(DeploymentStatus status) {
        return DeploymentStatusCalculator.CONDITIONS
                .find(status.getConditions(), DeploymentStatusCalculator.PROGRESSING)
                .orElseThrow()
                .getReason();
    }

    private static String available(DeploymentStatus status) {
        return DeploymentStatusCalculator.CONDITIONS
                .find(status.getConditions(), DeploymentStatusCalculator.AVAILABLE)
                .orElseThrow()
                .getStatus();
    }

    @Test
    void theLatestNewsIsTheLastCondition() {
        Deployment created = DeploymentController.withCondition(
                deployment(2, 1, 0),
                DeploymentStatusCalculator.condition(
                        DeploymentStatusCalculator.PROGRESSING,
                        "True",
                        DeploymentStatusCalculator.NEW_SET_CREATED,
                        "Created",
                        NOON));
        DeploymentStatus waiting = DeploymentStatusCalculator.of(
                created,
                new DeploymentReplicaSets(Optional.of(set("web-2", "web:2", 0, 0)), List.of()),
                NOON.plusSeconds(1));
        created.setStatus(waiting);
        DeploymentStatus moving = DeploymentStatusCalculator.of(
                created,
                new DeploymentReplicaSets(Optional.of(set("web-2", "web:2", 2, 0)), List.of()),
                NOON.plusSeconds(2));

        assertThat(waiting.getConditions())
                .extracting(DeploymentCondition::getType)
                .containsExactly(DeploymentStatusCalculator.PROGRESSING, DeploymentStatusCalculator.AVAILABLE);
        assertThat(moving.getConditions())
                .extracting(DeploymentCondition::getType)
                .containsExactly(DeploymentStatusCalculator.AVAILABLE, DeploymentStatusCalculator.PROGRESSING);
        assertThat(moving.getConditions().get(1).getLastTransitionTime())
                .isEqualTo(waiting.getConditions().get(0).getLastTransitionTime());
    }

    @Test
    void aFailureIsAsOldAsThatOfItsReplicaSet() {
        ReplicaSet failing = set("web-2", "web:2", 0, 0);
        failing.getStatus()
                .setConditions(List.of(new ReplicaSetCondition(
                        "2026-11-22T03:00:00Z", "exceeded quota", "FailedCreate", "True", "ReplicaFailure")));

        assertThat(DeploymentStatusCalculator.of(
                                deployment(2, 1, 0), new DeploymentReplicaSets(Optional.of(failing), List.of()), NOON)
                        .getConditions())
                .filteredOn(condition -> condition.getType().equals("ReplicaFailure"))
                .singleElement()
                .satisfies(condition -> {
                    assertThat(condition.getLastTransitionTime()).isEqualTo("2026-11-22T03:00:00Z");
                    assertThat(condition.getLastUpdateTime()).isEqualTo("2026-11-22T03:00:00Z");
                });
    }

    @Test
    void aSmallerSurgeTakesItsPartBackFromEverySetThoughTheDeploymentGrows() {
        ReplicaSet old = annotated(
                set("web-1", "web:1", 5, 5), RevisionAnnotations.DESIRED, "10", RevisionAnnotations.MOST, "15");
        ReplicaSet current = annotated(
                set("web-2", "web:2", 5, 5), RevisionAnnotations.DESIRED, "10", RevisionAnnotations.MOST, "15");

        assertThat(ProportionalScaling.plan(
                        deployment(11, 1, 0), new DeploymentReplicaSets(Optional.of(current), List.of(old))))
                .extracting(step -> step.set().getMetadata().getName() + "=" + step.size())
                .containsExactly("web-2=8", "web-1=4");
    }

    @Test
    void theLongestNameLeavesRoomForTheHash() {
        assertThat(ReplicaSetWriter.name("web", "abcde")).isEqualTo("web-abcde");
        assertThat(ReplicaSetWriter.name("w".repeat(253), "abcde")).hasSize(253).endsWith("w-abcde");
    }
}
