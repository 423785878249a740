package org.nakhoda.controllers.autoscaling;

import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Workloads for tests. */
final class WorkloadFixtures {
    private WorkloadFixtures() {}

    /** A pod of one container {@code app} that asks for one CPU and has been ready for half an hour. */
    static Pod pod(String name) {
        return startedAt(
                org.nakhoda.controllers.pod.PodFixtures.readyPod(name, "one", NOON.minusSeconds(1800)),
                NOON.minusSeconds(1810));
    }

    static Pod startedAt(Pod pod, Instant start) {
        return new PodBuilder(pod)
                .editSpec()
                .withContainers()
                .addNewContainer()
                .withName("app")
                .withNewResources()
                .addToRequests("cpu", new Quantity("1"))
                .endResources()
                .endContainer()
                .endSpec()
                .editStatus()
                .withStartTime(start.toString())
                .endStatus()
                .build();
    }

    static Pod unreadySince(Pod pod, Instant time) {
        return new PodBuilder(pod)
                .editStatus()
                .withConditions()
                .addNewCondition()
                .withType("Ready")
                .withStatus("False")
                .withLastTransitionTime(time.toString())
                .endCondition()
                .endStatus()
                .build();
    }

    /** As many replicas are wanted and there as there are pods. */
    static ScaleTarget workload(Pod... pods) {
        return new ScaleTarget(List.of(pods), pods.length, pods.length, Tolerance.of(null), NOON);
    }

    /** What the pods a, b, c and so on use, in thousandths, measured just now. */
    static Map<String, PodMetric> usage(long... milli) {
        Map<String, PodMetric> samples = new HashMap<>();
        for (int i = 0; i < milli.length; i++) {
            samples.put(
                    String.valueOf((char) ('a' + i)),
                    new PodMetric(milli[i], NOON.minusSeconds(5), Duration.ofSeconds(15)));
        }
        return samples;
    }
}
