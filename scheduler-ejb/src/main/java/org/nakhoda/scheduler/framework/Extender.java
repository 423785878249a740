package org.nakhoda.scheduler.framework;

import java.util.List;
import java.util.Map;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/**
 * A server that has a say after the plugins. One that has none in a matter, or about a pod, leaves things as they are. One that
 * does not answer throws, unless it may be ignored.
 */
public interface Extender extends BindingPlugin {
    /** @return those of the nodes that it rejects, by name */
    Map<String, FilterResult.Rejected> filter(PodInfo pod, List<NodeInfo> nodes);

    /** @return what it adds to the nodes' sums, by name */
    Map<String, Long> prioritize(PodInfo pod, List<NodeInfo> nodes);

    /** @return those of the candidates that it agrees to, with the victims that it wants */
    List<PostFilterResult.Preemption> preempt(
            PodInfo pod, List<PostFilterResult.Preemption> candidates, Snapshot snapshot);
}
