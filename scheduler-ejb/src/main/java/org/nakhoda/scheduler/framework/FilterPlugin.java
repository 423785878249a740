package org.nakhoda.scheduler.framework;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** PreFilter and Filter: works out once a cycle what the pod needs, then judges each node by it. */
public interface FilterPlugin extends Plugin {
    /** @return the judge of this cycle, or {@link NodeFilter#SKIP} if the pod asks for nothing that this plugin watches over */
    NodeFilter preFilter(PodInfo pod, Snapshot snapshot);

    /** Judges nodes for one pod in one cycle; also those that preemption imagines, see {@link NodeInfo#actual}. */
    interface NodeFilter {
        NodeFilter SKIP = of(node -> true, FilterResult.FITS, node -> "");

        FilterResult filter(NodeInfo node);

        /** What would have to change about a node that was rejected, in a few words. Asked later, and on any thread. */
        String remedy(NodeInfo node);

        /** How far a node that was rejected is from fitting, compared with other such. */
        default double distance(NodeInfo node) {
            return 0;
        }

        /** The only nodes that are worth a look, where their names are known beforehand. */
        default Optional<Set<String>> only() {
            return Optional.empty();
        }

        /** One that has a single reason. */
        static NodeFilter of(Predicate<NodeInfo> fits, FilterResult otherwise, Function<NodeInfo, String> remedy) {
            return new NodeFilter() {
                @Override
                public FilterResult filter(NodeInfo node) {
                    return fits.test(node) ? FilterResult.FITS : otherwise;
                }

                @Override
                public String remedy(NodeInfo node) {
                    return remedy.apply(node);
                }
            };
        }
    }

    /** A pre-filter's answer when no node can help: the reason lies with the pod, and no node is looked at. */
    record PodRejection(String reason) implements NodeFilter {
        @Override
        public FilterResult filter(NodeInfo node) {
            return FilterResult.unresolvable(reason);
        }

        @Override
        public String remedy(NodeInfo node) {
            return reason;
        }
    }
}
