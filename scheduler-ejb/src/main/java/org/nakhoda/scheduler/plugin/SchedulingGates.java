package org.nakhoda.scheduler.plugin;

import org.nakhoda.scheduler.framework.PreEnqueuePlugin;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** A pod with scheduling gates is not tried before the last gate is lifted. */
public final class SchedulingGates implements PreEnqueuePlugin {
    @Override
    public boolean holdsBack(PodInfo pod) {
        return !pod.spec().getSchedulingGates().isEmpty();
    }
}
