package org.nakhoda.scheduler.framework;

import java.util.List;

/** PostFilter: looks for a way out when no node fits. It only plans; the first that finds one ends the search. */
public interface PostFilterPlugin extends Plugin {
    PostFilterResult postFilter(SchedulingAttempt attempt, List<SchedulingDecision.Rejection> rejections);
}
