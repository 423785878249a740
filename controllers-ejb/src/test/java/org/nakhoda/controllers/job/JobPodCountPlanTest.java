package org.nakhoda.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.job.JobFixtures.counted;
import static org.nakhoda.controllers.job.JobFixtures.endedAt;
import static org.nakhoda.controllers.job.JobFixtures.job;
import static org.nakhoda.controllers.job.JobFixtures.tracked;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nakhoda.controllers.pod.PodFixtures;

class JobPodCountPlanTest {
    @Test
    void aPodIsCountedOnceWhereverTheProcessStops() {
        Job job = job(3, 1);
        Pod ended = tracked("a", "Succeeded");

        FinishedPodCounter written =
                FinishedPodCounter.of(job, List.of(ended), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(written.uncountedSucceeded()).containsExactly("uid-a");
        assertThat(written.succeeded()).isZero();
        assertThat(written.totalSucceeded()).isEqualTo(1);

        Job afterFirstWrite = counted(job, written);
        FinishedPodCounter again = FinishedPodCounter.of(
                afterFirstWrite, List.of(ended), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(again.totalSucceeded()).isEqualTo(1);
        assertThat(again.release()).hasSize(1);

        FinishedPodCounter afterRelease = FinishedPodCounter.of(
                afterFirstWrite, List.of(ended), Set.of("uid-a"), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(afterRelease.succeeded()).isEqualTo(1);
        assertThat(afterRelease.uncountedSucceeded()).isEmpty();

        Job afterSecondWrite = counted(afterFirstWrite, afterRelease);
        assertThat(FinishedPodCounter.of(
                                afterSecondWrite,
                                List.of(ended),
                                Set.of("uid-a"),
                                FinishedPodCounter.ActivePodHandling.KEPT)
                        .totalSucceeded())
                .isEqualTo(1);
    }

    @Test
    void aPodThatIsAskedToGoCountsAsFailedUnlessOnlyEndedOnesAreReplaced() {
        Pod going = PodFixtures.terminating(tracked("a", "Running"));
        assertThat(FinishedPodCounter.of(job(1, 1), List.of(going), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT)
                        .totalFailed())
                .isEqualTo(1);

        Job patient = new JobBuilder(job(1, 1))
                .editSpec()
                .withPodReplacementPolicy("Failed")
                .endSpec()
                .build();
        assertThat(FinishedPodCounter.of(patient, List.of(going), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT)
                        .totalFailed())
                .isZero();
    }

    @Test
    void asManyPodsRunAsAreNeededAndNoMoreThanAllowed() {
        Job job = job(5, 3);
        FinishedPodCounter tally =
                FinishedPodCounter.of(job, List.of(), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(JobPodCountPlan.of(job, List.of(), tally, Duration.ZERO, NOON)
                        .create())
                .isEqualTo(3);

        job.getStatus().setSucceeded(4);
        tally = FinishedPodCounter.of(job, List.of(), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(JobPodCountPlan.of(job, List.of(), tally, Duration.ZERO, NOON)
                        .create())
                .isEqualTo(1);
    }

    @Test
    void aWorkQueueIsNotRefilledOnceAPodHasEndedWell() {
        Job job = job(null, 3);
        job.getStatus().setSucceeded(1);
        FinishedPodCounter tally =
                FinishedPodCounter.of(job, List.of(), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        Pod running = tracked("a", "Running");

        JobPodCountPlan plan = JobPodCountPlan.of(job, List.of(running), tally, Duration.ZERO, NOON);
        assertThat(plan.create()).isZero();
        assertThat(plan.delete()).isEmpty();
        assertThat(JobFinishReason.of(job, List.of(running), tally, NOON)).isEmpty();
        assertThat(JobFinishReason.of(job, List.of(), tally, NOON).orElseThrow().complete())
                .isTrue();
    }

    @Test
    void failuresDelayTheNextAttemptMoreAndMore() {
        Job job = job(1, 1);
        Pod first = endedAt(tracked("a", "Failed"), NOON.minusSeconds(60));
        Pod second = endedAt(tracked("b", "Failed"), NOON.minusSeconds(5));
        List<Pod> failed = List.of(first, second);
        FinishedPodCounter tally =
                FinishedPodCounter.of(job, failed, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        JobFailureBackoff setbacks = new JobFailureBackoff();

        JobPodCountPlan waiting = JobPodCountPlan.of(job, failed, tally, setbacks.pause(job, failed, NOON), NOON);
        assertThat(waiting.create()).isZero();
        assertThat(waiting.pause()).contains(Duration.ofSeconds(15));
        assertThat(setbacks.pause(job, List.of(), NOON))
                .as("somebody has tidied up")
                .isEqualTo(Duration.ofSeconds(15));
        assertThat(setbacks.pause(job, failed, NOON.plusSeconds(15))).isZero();

        Pod well = endedAt(tracked("c", "Succeeded"), NOON.plusSeconds(20));
        Pod third = endedAt(tracked("d", "Failed"), NOON.plusSeconds(21));
        assertThat(setbacks.pause(job, List.of(first, second, well, third), NOON.plusSeconds(21)))
                .isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void aPodThatNeverStartedDelaysTheNextOneOnlyOnce() {
        Job job = job(1, 1);
        Pod refused = tracked("a", "Failed");

        assertThat(new JobFailureBackoff().pause(job, List.of(refused), NOON)).isZero();
    }

    @Test
    void aPodThatSomebodyDeletesIsReplacedAfterAPause() {
        Pod deleted = PodFixtures.terminating(tracked("a", "Running"));

        assertThat(new JobFailureBackoff().pause(job(1, 1), List.of(deleted), NOON.plusSeconds(3)))
                .isEqualTo(Duration.ofSeconds(7));
    }

    @Test
    void moreFailuresThanTheLimitEndTheJob() {
        Job job = job(1, 1);
        List<Pod> failed = List.of(tracked("a", "Failed"), tracked("b", "Failed"));
        assertThat(JobFinishReason.of(
                        job,
                        List.of(),
                        FinishedPodCounter.of(job, failed, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                        NOON))
                .isEmpty();

        List<Pod> more = List.of(tracked("a", "Failed"), tracked("b", "Failed"), tracked("c", "Failed"));
        JobFinishReason end = JobFinishReason.of(
                        job,
                        List.of(),
                        FinishedPodCounter.of(job, more, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                        NOON)
                .orElseThrow();
        assertThat(end.complete()).isFalse();
        assertThat(end.reason()).isEqualTo("BackoffLimitExceeded");
    }

    @Test
    void aJobThatTakesTooLongEnds() {
        Job job = new JobBuilder(job(1, 1))
                .editSpec()
                .withActiveDeadlineSeconds(60L)
                .endSpec()
                .build();
        FinishedPodCounter tally =
                FinishedPodCounter.of(job, List.of(), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);

        assertThat(JobFinishReason.of(job, List.of(), tally, NOON.plusSeconds(59)))
                .isEmpty();
        assertThat(JobFinishReason.of(job, List.of(), tally, NOON.plusSeconds(60))
                        .orElseThrow()
                        .reason())
                .isEqualTo("DeadlineExceeded");
    }

    @Test
    void aHugeDeadlineIsNeverExceeded() {
        Job job = new JobBuilder(job(1, 1))
                .editSpec()
                .withActiveDeadlineSeconds(Long.MAX_VALUE)
                .endSpec()
                .build();
        FinishedPodCounter tally =
                FinishedPodCounter.of(job, List.of(), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);

        assertThat(JobFinishReason.of(job, List.of(), tally, NOON.plusSeconds(60)))
                .isEmpty();
    }

    @Test
    void aSettledOutcomeIsNotReconsidered() {
        Job job = new JobBuilder(job(1, 1))
                .editStatus()
                .addNewCondition()
                .withType("FailureTarget")
                .withStatus("True")
                .withReason("DeadlineExceeded")
                .withMessage("too late")
                .endCondition()
                .withSucceeded(1)
                .endStatus()
                .build();

        assertThat(JobFinishReason.of(
                        job,
                        List.of(),
                        FinishedPodCounter.of(job, List.of(), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                        NOON))
                .contains(new JobFinishReason(false, "DeadlineExceeded", "too late"));
    }

    @Test
    void aJobThatShrinksKeepsThePodsThatHaveDoneTheMost() {
        Pod old = new PodBuilder(PodFixtures.readyPod("old", "one", NOON.minusSeconds(300)))
                .editMetadata()
                .addToAnnotations("controller.kubernetes.io/pod-deletion-cost", "-100")
                .endMetadata()
                .build();
        Pod young = PodFixtures.readyPod("young", "one", NOON.minusSeconds(299));
        Job job = job(3, 1);

        FinishedPodCounter tally =
                FinishedPodCounter.of(job, List.of(old, young), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(JobPodCountPlan.of(job, List.of(old, young), tally, Duration.ZERO, NOON)
                        .delete())
                .containsExactly(young);
    }

    @Test
    void aSuspendedJobHasNoPods() {
        Job job =
                new JobBuilder(job(2, 2)).editSpec().withSuspend(true).endSpec().build();
        Pod running = tracked("a", "Running");

        assertThat(JobPodCountPlan.of(
                                job,
                                List.of(running),
                                FinishedPodCounter.of(
                                        job, List.of(running), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                                Duration.ZERO,
                                NOON)
                        .delete())
                .containsExactly(running);
    }

    @Test
    void aFailurePolicyCanEndTheJobOrForgiveAPod() {
        Job strict = new JobBuilder(job(1, 1))
                .editSpec()
                .withNewPodFailurePolicy()
                .addNewRule()
                .withAction("FailJob")
                .withNewOnExitCodes()
                .withOperator("In")
                .withValues(42)
                .endOnExitCodes()
                .endRule()
                .addNewRule()
                .withAction("Ignore")
                .addNewOnPodCondition()
                .withType("DisruptionTarget")
                .endOnPodCondition()
                .endRule()
                .endPodFailurePolicy()
                .endSpec()
                .build();
        Pod fatal = new PodBuilder(tracked("a", "Failed"))
                .editStatus()
                .addNewContainerStatus()
                .withName("main")
                .withNewState()
                .withNewTerminated()
                .withExitCode(42)
                .endTerminated()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build();
        Pod evicted = new PodBuilder(tracked("b", "Failed"))
                .editStatus()
                .addNewCondition()
                .withType("DisruptionTarget")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();

        JobFinishReason end = JobFinishReason.of(
                        strict,
                        List.of(fatal),
                        FinishedPodCounter.of(
                                strict, List.of(fatal), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                        NOON)
                .orElseThrow();
        assertThat(end.reason()).isEqualTo("PodFailurePolicy");
        assertThat(end.message())
                .isEqualTo("Container main for pod shop/a failed with exit code 42 matching FailJob rule at index 0");
        FinishedPodCounter forgiving =
                FinishedPodCounter.of(strict, List.of(evicted), Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(forgiving.totalFailed()).isZero();
        assertThat(forgiving.release()).hasSize(1);
    }

    @Test
    void aThousandPodsAreWrittenDownInPortionsAndDecideAtOnce() {
        List<Pod> pods = IntStream.range(0, 1000)
                .mapToObj(i -> tracked("pod-" + i, "Succeeded"))
                .toList();
        Job job = job(1000, 1000);

        FinishedPodCounter first =
                FinishedPodCounter.of(job, pods, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT);
        assertThat(first.uncountedSucceeded()).hasSize(500);
        assertThat(first.release()).hasSize(500);
        assertThat(first.isWhole()).isFalse();
        assertThat(JobFinishReason.of(job, pods, first, NOON).orElseThrow().complete())
                .isTrue();

        FinishedPodCounter afterACrash =
                FinishedPodCounter.of(counted(job, first), pods, Set.of(), FinishedPodCounter.ActivePodHandling.LET_GO);
        assertThat(afterACrash.release()).as("what is written down may go").hasSize(500);
        FinishedPodCounter second = FinishedPodCounter.of(
                counted(job, first),
                pods,
                Set.copyOf(first.uncountedSucceeded()),
                FinishedPodCounter.ActivePodHandling.LET_GO);
        assertThat(second.succeeded()).isEqualTo(500);
        assertThat(second.uncountedSucceeded()).hasSize(500);
        assertThat(second.isWhole()).isTrue();
    }

    @Test
    void aSuspendedJobThatHasWhatItWantsIsDone() {
        Job job =
                new JobBuilder(job(1, 1)).editSpec().withSuspend(true).endSpec().build();
        List<Pod> pods = List.of(tracked("a", "Succeeded"));

        assertThat(JobFinishReason.of(
                        job,
                        pods,
                        FinishedPodCounter.of(job, pods, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                        NOON))
                .isPresent();
        job.getStatus().setStartTime(null);
        assertThat(JobFinishReason.of(
                        job,
                        pods,
                        FinishedPodCounter.of(job, pods, Set.of(), FinishedPodCounter.ActivePodHandling.KEPT),
                        NOON))
                .as("the API takes no end without a beginning")
                .isEmpty();
    }
}
