package org.nakhoda.scheduler.queue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.scheduler.framework.ClusterEvent;

/** The pods that were rejected, grouped by who did so: an event costs nothing for the groups whose plugins do not heed it. */
final class UnschedulablePods {
    /** In the order in which they came. */
    private final Map<String, QueuedPod> all = new LinkedHashMap<>();

    private final Map<Group, Map<String, QueuedPod>> groups = new HashMap<>();

    private record Group(String scheduler, Set<String> plugins) {
        static Group of(QueuedPod queued) {
            return new Group(queued.pod().spec().getSchedulerName(), queued.rejectedBy());
        }
    }

    void put(QueuedPod queued) {
        all.put(queued.uid(), queued);
        groups.computeIfAbsent(Group.of(queued), group -> new HashMap<>()).put(queued.uid(), queued);
    }

    void remove(QueuedPod queued) {
        all.remove(queued.uid());
        groups.computeIfPresent(Group.of(queued), (group, pods) -> {
            pods.remove(queued.uid());
            return pods.isEmpty() ? null : pods;
        });
    }

    /** Null if there is none. */
    QueuedPod longest() {
        return all.isEmpty() ? null : all.values().iterator().next();
    }

    int size() {
        return all.size();
    }

    List<QueuedPod> helpedBy(ClusterEvent event, SchedulingQueue.Rules rules) {
        List<QueuedPod> helped = new ArrayList<>();
        for (Map<String, QueuedPod> group : groups.values()) {
            if (rules.wakesOn(group.values().iterator().next()).contains(event.kind())) {
                group.values().stream()
                        .filter(queued -> rules.mayHelp(event, queued))
                        .forEach(helped::add);
            }
        }
        return helped;
    }
}
