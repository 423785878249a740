package org.nakhoda.controllers.job;

import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import java.time.Instant;
import java.util.List;
import org.nakhoda.controllers.pod.PodFixtures;

/** Jobs and their pods for tests. */
final class JobFixtures {
    private JobFixtures() {}

    static Job job(Integer completions, int parallelism) {
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("count")
                .withUid("uid-count")
                .withResourceVersion("7")
                .endMetadata()
                .withNewSpec()
                .withCompletions(completions)
                .withParallelism(parallelism)
                .withBackoffLimit(2)
                .withNewTemplate()
                .withNewSpec()
                .withRestartPolicy("Never")
                .endSpec()
                .endTemplate()
                .endSpec()
                .withNewStatus()
                .withStartTime(NOON.toString())
                .endStatus()
                .build();
    }

    static Job indexed(int completions, int parallelism) {
        return new JobBuilder(job(completions, parallelism))
                .editSpec()
                .withCompletionMode("Indexed")
                .endSpec()
                .build();
    }

    static Pod tracked(String name, String phase) {
        return new PodBuilder(PodFixtures.inPhase(PodFixtures.pod(name), phase))
                .editMetadata()
                .addToFinalizers(JobAccessors.TRACKING)
                .endMetadata()
                .build();
    }

    static Pod withIndex(Pod pod, int index) {
        return new PodBuilder(pod)
                .editMetadata()
                .addToAnnotations(JobAccessors.INDEX, Integer.toString(index))
                .endMetadata()
                .build();
    }

    static Pod endedAt(Pod pod, Instant time) {
        return new PodBuilder(pod)
                .editStatus()
                .addNewContainerStatus()
                .withName("main")
                .withNewState()
                .withNewTerminated()
                .withFinishedAt(time.toString())
                .withExitCode(pod.getStatus().getPhase().equals("Failed") ? 1 : 0)
                .endTerminated()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build();
    }

    static Job counted(Job job, FinishedPodCounter tally) {
        return new JobBuilder(job)
                .withStatus(new JobStatusBuilder(job.getStatus())
                        .withSucceeded(tally.succeeded())
                        .withFailed(tally.failed())
                        .withNewUncountedTerminatedPods()
                        .withSucceeded(List.copyOf(tally.uncountedSucceeded()))
                        .withFailed(List.copyOf(tally.uncountedFailed()))
                        .endUncountedTerminatedPods()
                        .build())
                .build();
    }
}
