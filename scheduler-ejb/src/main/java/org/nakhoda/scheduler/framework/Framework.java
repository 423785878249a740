package org.nakhoda.scheduler.framework;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.nakhoda.scheduler.framework.FilterPlugin.NodeFilter;
import org.nakhoda.scheduler.framework.SchedulingDecision.Rejection;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/**
 * Runs the deciding extension points in their order over a snapshot. The same input gives the same decision, as far as extenders do.
 *
 * @param percentage of the nodes that are enough to choose from; 0 for the fewer the more there are
 */
public record Framework(
        List<FilterPlugin> filters,
        List<Weighted> scorers,
        List<PostFilterPlugin> postFilters,
        List<Extender> extenders,
        int percentage) {
    private static final int ALWAYS_LOOKED_FOR = 100;

    public record Weighted(ScorePlugin plugin, int weight) {}

    /** @param from the position of the node to look at first, any number: moving it on gives all nodes their chance */
    public SchedulingDecision decide(PodInfo pod, Snapshot snapshot, int from, ExtensionPointTimer timer) {
        long began = System.nanoTime();
        SchedulingAttempt attempt = new SchedulingAttempt(pod, snapshot, filters);
        timer.record("PreFilter", attempt.refusal().isEmpty() ? "Success" : "Unschedulable", began);
        began = System.nanoTime();
        List<Rejection> rejections = new ArrayList<>();
        List<NodeInfo> feasible = snapshot.nominations()
                .of(pod)
                .flatMap(snapshot::node)
                .map(promised -> feasible(attempt, List.of(promised), 0, new ArrayList<>()))
                .filter(found -> !found.isEmpty())
                .orElseGet(() -> feasible(attempt, attempt.nodes(), from, rejections));
        timer.record("Filter", "Success", began);
        began = System.nanoTime();
        int nodeCount = snapshot.nodes().size();
        if (feasible.isEmpty()) {
            rejections.addAll(attempt.passedOver());
            PostFilterResult wayOut = wayOut(attempt, rejections);
            timer.record("PostFilter", wayOut instanceof PostFilterResult.None ? "Unschedulable" : "Success", began);
            return new SchedulingDecision.Unschedulable(nodeCount, rejections, attempt.refusal(), wayOut);
        }
        NodeScores ranking = new NodeScores(feasible);
        for (Weighted scorer : scorers) {
            scorer.plugin()
                    .score(pod, feasible, snapshot)
                    .ifPresent(scores -> ranking.add(scorer.plugin().name(), scores, scorer.weight()));
        }
        timer.record("Score", "Success", began);
        for (Extender extender : feasible.size() > 1 ? extenders : List.<Extender>of()) {
            Map<String, Long> scores = extender.prioritize(pod, feasible);
            if (!scores.isEmpty()) {
                ranking.add(
                        extender.name(), ScorePlugin.each(feasible, node -> scores.getOrDefault(node.name(), 0L)), 1);
            }
        }
        List<SchedulingDecision.Candidate> best = ranking.best();
        return new SchedulingDecision.Placed(
                snapshot.node(best.get(0).node()).orElseThrow(), nodeCount, feasible.size(), best, rejections);
    }

    private List<NodeInfo> feasible(
            SchedulingAttempt attempt, List<NodeInfo> nodes, int from, List<Rejection> rejections) {
        int enough = enough(nodes.size());
        List<NodeInfo> feasible = new ArrayList<>(enough);
        int position = nodes.isEmpty() ? 0 : Math.floorMod(from, nodes.size());
        for (int looked = 0; looked < nodes.size() && feasible.size() < enough; looked++) {
            NodeInfo node = nodes.get(position);
            position = position + 1 == nodes.size() ? 0 : position + 1;
            Optional<Rejection> rejection = attempt.judge(node);
            if (rejection.isPresent()) {
                rejections.add(rejection.get());
            } else {
                feasible.add(node);
            }
        }
        for (Extender extender : extenders) {
            if (!feasible.isEmpty()) {
                ask(extender, attempt.pod(), feasible, rejections);
            }
        }
        return feasible;
    }

    private static void ask(Extender extender, PodInfo pod, List<NodeInfo> feasible, List<Rejection> rejections) {
        Map<String, FilterResult.Rejected> refused = extender.filter(pod, feasible);
        for (NodeInfo node : feasible) {
            FilterResult.Rejected verdict = refused.get(node.name());
            if (verdict != null) {
                NodeFilter by = new FilterPlugin.PodRejection("the extender must accept it");
                rejections.add(new Rejection(node, extender.name(), verdict, by));
            }
        }
        feasible.removeIf(node -> refused.containsKey(node.name()));
    }

    private int enough(int nodes) {
        if (nodes < ALWAYS_LOOKED_FOR) {
            return nodes;
        }
        int share = percentage > 0 ? percentage : Math.max(5, 50 - nodes / 125);
        return Math.max(ALWAYS_LOOKED_FOR, nodes * share / 100);
    }

    private PostFilterResult wayOut(SchedulingAttempt attempt, List<Rejection> rejections) {
        StringJoiner why = new StringJoiner(", ");
        boolean keepsNomination = true;
        for (PostFilterPlugin plugin : postFilters) {
            PostFilterResult found = plugin.postFilter(attempt, rejections);
            if (!(found instanceof PostFilterResult.None none)) {
                return found;
            }
            if (!none.why().isEmpty()) {
                why.add(none.why());
            }
            keepsNomination &= none.keepsNomination();
        }
        return new PostFilterResult.None(why.toString(), keepsNomination);
    }
}
