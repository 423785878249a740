package org.nakhoda.scheduler.framework;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.scheduler.framework.FilterPlugin.NodeFilter;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** One scheduling decision, with all that led to it: why this node, or why none. */
public sealed interface SchedulingDecision {
    /** How many nodes the cluster had. */
    int nodeCount();

    /** Of the nodes that were looked at. */
    List<Rejection> rejections();

    /**
     * @param feasible how many nodes passed the filters; in a large cluster the search ends when there are enough
     * @param candidates the best of them, best first
     */
    record Placed(NodeInfo on, int nodeCount, int feasible, List<Candidate> candidates, List<Rejection> rejections)
            implements SchedulingDecision {
        public String node() {
            return on.name();
        }
    }

    /**
     * No node fits.
     *
     * @param refusal why none was looked at, if so; the rejections then say the same of every node
     */
    record Unschedulable(int nodeCount, List<Rejection> rejections, Optional<String> refusal, PostFilterResult wayOut)
            implements SchedulingDecision {
        /** The plugins that rejected a node: an event that helps one of them may help the pod. */
        public Set<String> plugins() {
            Set<String> plugins = new TreeSet<>();
            rejections.forEach(rejection -> plugins.add(rejection.plugin()));
            return plugins;
        }

        /** The text of the event and the condition, which autoscalers read: word for word Kubernetes'. */
        public String message() {
            if (nodeCount == 0) {
                return "no nodes available to schedule pods";
            }
            String reasons = refusal.orElseGet(
                    () -> counted(rejections.stream().flatMap(rejection -> rejection.reasons().stream())));
            String afterword = wayOut instanceof PostFilterResult.None none
                    ? none.why()
                    : wayOut instanceof PostFilterResult.Deallocation ? "deallocation of ResourceClaim completed" : "";
            return (available(nodeCount, reasons) + " " + afterword).strip();
        }

        public static String available(int nodeCount, String reasons) {
            return "0/" + nodeCount + " nodes are available: " + reasons + ".";
        }

        /** Sorted as texts, so that 10 stands before 2. */
        public static String counted(Stream<String> reasons) {
            return reasons
                    .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                    .entrySet()
                    .stream()
                    .map(reason -> reason.getValue() + " " + reason.getKey())
                    .sorted()
                    .collect(Collectors.joining(", "));
        }
    }

    /** Why one node is out: the first plugin that rejected it. */
    record Rejection(NodeInfo of, String plugin, FilterResult.Rejected verdict, NodeFilter by) {
        public String node() {
            return of.name();
        }

        public List<String> reasons() {
            return verdict.reasons();
        }
    }

    /** @param scores each plugin's score times its weight, by plugin */
    record Candidate(String node, long total, Map<String, Long> scores) {}
}
