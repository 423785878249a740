package org.nakhoda.scheduler.profile;

import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.Plugin;
import org.nakhoda.scheduler.queue.QueuedPod;
import org.nakhoda.scheduler.queue.SchedulingQueue;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** All profiles of one scheduler, which share a queue. */
public final class Profiles implements SchedulingQueue.Rules {
    private static final Set<ClusterEvent.Kind> ANYTHING =
            Collections.unmodifiableSet(EnumSet.allOf(ClusterEvent.Kind.class));

    private final Map<String, Profile> byName = new HashMap<>();

    public Profiles(SchedulerConfiguration configuration, PluginContext around) {
        configuration.profiles().forEach(profile -> byName.put(profile.schedulerName(), Profile.of(profile, around)));
    }

    /** Whether a pod of this specification is for one of them. */
    public boolean serve(PodSpec spec) {
        return byName.containsKey(spec.getSchedulerName());
    }

    public Profile of(PodInfo pod) {
        return byName.get(pod.spec().getSchedulerName());
    }

    @Override
    public boolean holdsBack(PodInfo pod) {
        return of(pod).gates().stream().anyMatch(gate -> gate.holdsBack(pod));
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn(QueuedPod rejected) {
        return wakesOn(rejected.pod(), rejected.rejectedBy());
    }

    /** Nobody knows what an extender waits for; a pod that nobody has rejected has found no node at all. */
    public Set<ClusterEvent.Kind> wakesOn(PodInfo pod, Set<String> rejectedBy) {
        Set<ClusterEvent.Kind> kinds =
                rejectedBy.isEmpty() ? EnumSet.of(ClusterEvent.Kind.NODE) : EnumSet.noneOf(ClusterEvent.Kind.class);
        for (String name : rejectedBy) {
            Plugin plugin = of(pod).byName().get(name);
            kinds.addAll(plugin == null ? ANYTHING : plugin.wakesOn());
        }
        return kinds;
    }

    @Override
    public boolean mayHelp(ClusterEvent event, QueuedPod rejected) {
        for (String name : rejected.rejectedBy()) {
            Plugin plugin = of(rejected.pod()).byName().get(name);
            if (plugin == null || plugin.wakesOn().contains(event.kind()) && plugin.mayHelp(event, rejected.pod())) {
                return true;
            }
        }
        return rejected.rejectedBy().isEmpty();
    }
}
