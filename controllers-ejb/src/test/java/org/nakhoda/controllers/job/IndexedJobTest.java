package org.nakhoda.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.job.JobFixtures.endedAt;
import static org.nakhoda.controllers.job.JobFixtures.indexed;
import static org.nakhoda.controllers.job.JobFixtures.tracked;
import static org.nakhoda.controllers.job.JobFixtures.withIndex;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.controllers.pod.PodFixtures;

class IndexedJobTest {
    @Test
    void eachIndexIsWorkedOnOnceAndByOnePodAtATime() {
        Job job = indexed(5, 3);
        Pod done = withIndex(tracked("a", "Succeeded"), 1);
        Pod running = withIndex(tracked("b", "Running"), 0);
        Pod twin = withIndex(tracked("c", "Pending"), 0);
        FinishedPodCounter tally = FinishedPodCounter.of(
                job, List.of(done, running, twin), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);

        assertThat(tally.completedIndexes()).hasToString("1");
        JobPodCountPlan cleaning = JobPodCountPlan.of(job, List.of(running, twin, done), tally, Duration.ZERO, NOON);
        assertThat(cleaning.delete())
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactly("c");
        JobPodCountPlan filling = JobPodCountPlan.of(job, List.of(running, done), tally, Duration.ZERO, NOON);
        assertThat(filling.indexes()).containsExactly(2, 3);
    }

    @Test
    void indexesAreWrittenAsRanges() {
        assertThat(CompletionIndexSet.parse("", 10)).hasToString("");
        assertThat(CompletionIndexSet.parse("0,2-4,6,7", 10)).hasToString("0,2-4,6,7");
        assertThat(CompletionIndexSet.parse("1", 10).with(2).with(3)).hasToString("1-3");
        assertThat(CompletionIndexSet.parse("0-20", 5).size()).isEqualTo(5);
        assertThat(CompletionIndexSet.parse("nonsense,3", 5)).hasToString("3");
    }

    private static Job eachIndexLimited(int limit, Integer mostFailed) {
        return new JobBuilder(indexed(3, 3))
                .editSpec()
                .withBackoffLimit(null)
                .withBackoffLimitPerIndex(limit)
                .withMaxFailedIndexes(mostFailed)
                .endSpec()
                .build();
    }

    private static Pod failedBefore(Pod pod, int times) {
        return new PodBuilder(pod)
                .editMetadata()
                .addToAnnotations(IndexFailures.COUNT, Integer.toString(times))
                .endMetadata()
                .build();
    }

    @Test
    void anIndexFailsByItselfAndTheOthersGoOn() {
        Job job = eachIndexLimited(1, null);
        Pod once = endedAt(withIndex(tracked("a", "Failed"), 0), NOON.minusSeconds(4));
        Pod twice = failedBefore(endedAt(withIndex(tracked("b", "Failed"), 1), NOON.minusSeconds(60)), 1);
        Pod done = withIndex(tracked("c", "Succeeded"), 2);
        List<Pod> pods = List.of(once, twice, done);

        FinishedPodCounter tally =
                FinishedPodCounter.of(job, pods, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(tally.failedIndexes()).hasToString("1");
        assertThat(tally.release())
                .as("the first one alone knows of its index's failure")
                .containsExactly(twice, done);
        JobPodCountPlan waiting = JobPodCountPlan.of(job, pods, tally, Duration.ZERO, NOON);
        assertThat(waiting.create()).isZero();
        assertThat(waiting.pause()).contains(Duration.ofSeconds(6));
        assertThat(JobPodCountPlan.of(job, pods, tally, Duration.ZERO, NOON.plusSeconds(6))
                        .indexes())
                .containsExactly(0);

        Pod again = failedBefore(withIndex(tracked("d", "Succeeded"), 0), 1);
        FinishedPodCounter all = FinishedPodCounter.of(
                job, List.of(once, twice, done, again), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(all.release()).hasSize(4);
        assertThat(JobFinishReason.of(job, List.of(), all, NOON).orElseThrow().reason())
                .isEqualTo("FailedIndexes");
    }

    @Test
    void aForgivenFailureOfAnIndexIsRememberedForItsPausesAlone() {
        Job job = new JobBuilder(eachIndexLimited(0, null))
                .editSpec()
                .withNewPodFailurePolicy()
                .addNewRule()
                .withAction("Ignore")
                .addNewOnPodCondition()
                .withType("DisruptionTarget")
                .endOnPodCondition()
                .endRule()
                .endPodFailurePolicy()
                .endSpec()
                .build();
        Pod evicted = new PodBuilder(endedAt(withIndex(tracked("a", "Failed"), 0), NOON.minusSeconds(4)))
                .editStatus()
                .addNewCondition()
                .withType("DisruptionTarget")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
        FinishedPodCounter tally =
                FinishedPodCounter.of(job, List.of(evicted), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);

        assertThat(tally.failedIndexes()).hasToString("");
        assertThat(tally.indexFailures().annotations(0))
                .containsEntry("batch.kubernetes.io/job-index-failure-count", "0")
                .containsEntry("batch.kubernetes.io/job-index-ignored-failure-count", "1");
        assertThat(tally.indexFailures().pause(0, NOON)).isEqualTo(Duration.ofSeconds(6));
    }

    @Test
    void anIndexWaitsForItsPodToEndBeforeItIsTriedAgain() {
        Job patient = new JobBuilder(indexed(3, 3))
                .editSpec()
                .withPodReplacementPolicy("Failed")
                .endSpec()
                .build();
        Pod running = withIndex(tracked("a", "Running"), 0);
        Pod going = PodFixtures.terminating(withIndex(tracked("b", "Running"), 1));
        List<Pod> pods = List.of(running, going);

        FinishedPodCounter tally =
                FinishedPodCounter.of(patient, pods, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(JobPodCountPlan.of(patient, pods, tally, Duration.ZERO, NOON).indexes())
                .containsExactly(2);
    }

    @Test
    void indexesThatAJobHasNoMoreNeitherFailNorCount() {
        Job shrunk = new JobBuilder(indexed(2, 2))
                .editStatus()
                .withCompletedIndexes("0,3")
                .withSucceeded(2)
                .endStatus()
                .build();
        Pod beyond = withIndex(tracked("a", "Failed"), 4);
        Pod busy = withIndex(tracked("b", "Running"), 2);
        List<Pod> pods = List.of(beyond, busy);

        FinishedPodCounter tally =
                FinishedPodCounter.of(shrunk, pods, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(tally.totalFailed()).isZero();
        assertThat(tally.release()).containsExactly(beyond);
        assertThat(tally.succeeded()).isEqualTo(1);
        assertThat(tally.completedIndexes()).hasToString("0");
        assertThat(JobPodCountPlan.of(shrunk, pods, tally, Duration.ZERO, NOON).delete())
                .containsExactly(busy);
    }

    @Test
    void tooManyFailedIndexesEndTheJobAtOnce() {
        Job job = eachIndexLimited(0, 0);
        FinishedPodCounter tally = FinishedPodCounter.of(
                job,
                List.of(withIndex(tracked("a", "Failed"), 0)),
                Set.of(),
                FinishedPodCounter.ActivePodHandling.KEPT);

        assertThat(JobFinishReason.of(job, List.of(tracked("b", "Running")), tally, NOON)
                        .orElseThrow()
                        .reason())
                .isEqualTo("MaxFailedIndexesExceeded");
    }

    @Test
    void aSuccessPolicyIsContentWithSomeIndexes() {
        Job job = new JobBuilder(indexed(5, 5))
                .editSpec()
                .withNewSuccessPolicy()
                .addNewRule()
                .withSucceededIndexes("0,2-3")
                .withSucceededCount(2)
                .endRule()
                .endSuccessPolicy()
                .endSpec()
                .build();
        Pod leader = withIndex(tracked("a", "Succeeded"), 0);
        Pod other = withIndex(tracked("b", "Succeeded"), 1);
        Pod second = withIndex(tracked("c", "Succeeded"), 3);

        assertThat(JobFinishReason.of(
                        job,
                        List.of(),
                        FinishedPodCounter.of(
                                job, List.of(leader, other), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                        NOON))
                .isEmpty();
        assertThat(JobFinishReason.of(
                        job,
                        List.of(),
                        FinishedPodCounter.of(
                                job, List.of(leader, second), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                        NOON))
                .contains(new JobFinishReason(true, "SuccessPolicy", "Matched rules at index 0"));
    }

    @Test
    void podsThatAreNotNeededAnyMoreHaveNotFailed() {
        Job job = indexed(3, 3);
        List<Pod> pods = List.of(withIndex(tracked("a", "Succeeded"), 0), withIndex(tracked("b", "Running"), 1));

        FinishedPodCounter enough =
                FinishedPodCounter.of(job, pods, Set.of(), FinishedPodCounter.ActivePodHandling.LET_GO);
        assertThat(enough.totalFailed()).isZero();
        assertThat(enough.release()).hasSize(2);
        assertThat(FinishedPodCounter.of(job, pods, Set.of(), FinishedPodCounter.ActivePodHandling.FAILED)
                        .totalFailed())
                .isEqualTo(1);
    }

    @Test
    void tooManyFailuresWeighMoreThanSuccess() {
        Job job = new JobBuilder(indexed(5, 5))
                .editSpec()
                .withBackoffLimit(0)
                .withNewSuccessPolicy()
                .addNewRule()
                .withSucceededCount(1)
                .endRule()
                .endSuccessPolicy()
                .endSpec()
                .build();
        List<Pod> pods = List.of(withIndex(tracked("a", "Succeeded"), 0), withIndex(tracked("b", "Failed"), 1));

        assertThat(JobFinishReason.of(
                                job,
                                pods,
                                FinishedPodCounter.of(job, pods, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                                NOON)
                        .orElseThrow()
                        .reason())
                .isEqualTo("BackoffLimitExceeded");
    }
}
