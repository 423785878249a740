package org.nakhoda.scheduler.framework;

import java.util.EnumSet;
import java.util.Set;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** A scheduling plugin. Its class has the name that Kubernetes gives it. */
public interface Plugin {
    default String name() {
        return getClass().getSimpleName();
    }

    /** The kinds of event that might make schedulable a pod that this plugin has rejected. */
    default Set<ClusterEvent.Kind> wakesOn() {
        return EnumSet.allOf(ClusterEvent.Kind.class);
    }

    /**
     * Whether this event, of one of those kinds, might. A plugin that cannot tell says yes: a wasted attempt costs less than a pod
     * that waits for ever.
     */
    default boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return true;
    }
}
