package org.nakhoda.node.stats;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.node.runtime.RunningPod;

/**
 * What the node's control groups have used up to one moment.
 *
 * @param root the whole machine
 * @param tiers the group of all pods, and below it those of the qualities of service
 * @param agent the agent's own; empty where that is the root group
 */
record NodeUsage(
        Instant time, CgroupSample root, List<CgroupSample> tiers, Optional<CgroupSample> agent, List<PodUsage> pods) {
    /**
     * @param group of the pod as a whole; the sandbox and the containers are below it
     * @param sandbox empty where the runtime keeps sandboxes without a process
     */
    record PodUsage(RunningPod pod, CgroupSample group, Optional<CgroupSample> sandbox, List<CgroupSample> containers) {
        Stream<CgroupSample> groups() {
            return Stream.concat(Stream.concat(Stream.of(group), sandbox.stream()), containers.stream());
        }
    }

    Stream<CgroupSample> groups() {
        return Stream.of(
                        Stream.of(root),
                        tiers.stream(),
                        agent.stream(),
                        pods.stream().flatMap(PodUsage::groups))
                .flatMap(groups -> groups);
    }
}
