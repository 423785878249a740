package org.nakhoda.scheduler.framework;

import org.nakhoda.scheduler.snapshot.PodInfo;

/** PreEnqueue: which pod may not be tried yet. */
public interface PreEnqueuePlugin extends Plugin {
    boolean holdsBack(PodInfo pod);
}
