package org.nakhoda.scheduler.explain;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.scheduling.PodSchedulingKind;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.PostFilterResult;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.framework.SchedulingDecision.Rejection;
import org.nakhoda.scheduler.queue.RequeuePosition;
import org.nakhoda.scheduler.snapshot.PodInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One decision as the subresource {@code scheduling} takes it; {@link PodSchedulingKind} says what the fields mean. */
public final class SchedulingExplanation {
    private static final int NAMED_IF_PLACED = 10;
    private static final int NAMED_IF_PENDING = 200;
    private static final int MOST_GROUPS = 20;
    private static final int MOST_VICTIMS = 100;
    private static final int LONGEST_REMEDY = 500;
    private static final int LONGEST_MESSAGE = 4000;

    private final ObjectNode whole =
            Json.object().put("apiVersion", PodSchedulingKind.API_VERSION).put("kind", PodSchedulingKind.KIND);
    private final ObjectNode decision;

    public SchedulingExplanation(PodInfo pod, Instant now) {
        whole.putObject("metadata")
                .put("namespace", pod.namespace())
                .put("name", pod.name())
                .put("uid", pod.uid());
        decision = whole.putArray("decisions")
                .addObject()
                .put("time", Timestamps.microTime(now).getTime())
                .put("scheduler", pod.spec().getSchedulerName());
    }

    public JsonNode json() {
        return whole;
    }

    public SchedulingExplanation placed(SchedulingDecision.Placed placed) {
        decision.put("node", placed.node()).put("feasible", placed.feasible());
        for (SchedulingDecision.Candidate candidate : placed.candidates()) {
            ObjectNode scores = decision.withArrayProperty("candidates")
                    .addObject()
                    .put("node", candidate.node())
                    .put("total", candidate.total())
                    .putObject("scores");
            candidate.scores().forEach(scores::put);
        }
        return refusals(placed, NAMED_IF_PLACED);
    }

    public SchedulingExplanation unschedulable(
            SchedulingDecision.Unschedulable refused, String message, Optional<String> nominated) {
        failed(message);
        nominated.ifPresent(node -> decision.put("nominatedNode", node));
        if (refused.wayOut() instanceof PostFilterResult.Preemption preemption) {
            preemption.victims().stream().limit(MOST_VICTIMS).forEach(victim -> decision.withArrayProperty("victims")
                    .add(victim.toString()));
        }
        return refusals(refused, NAMED_IF_PENDING);
    }

    public SchedulingExplanation failed(String message) {
        decision.put("message", cut(message, LONGEST_MESSAGE));
        return this;
    }

    public SchedulingExplanation queue(RequeuePosition standing, Set<ClusterEvent.Kind> wakesOn) {
        ObjectNode queue = decision.putObject("queue")
                .put("attempts", standing.attempts())
                .put("ready", standing.ready())
                .put("waiting", standing.waiting())
                .put("notBefore", Timestamps.time(standing.notBefore()))
                .put("notAfter", Timestamps.time(standing.notAfter()));
        standing.next().forEach(queue.putArray("next")::add);
        wakesOn.stream().sorted().map(ClusterEvent.Kind::words).forEach(queue.putArray("wakesOn")::add);
        return this;
    }

    /** The largest group first, and in each the nodes first that come nearest to fitting. */
    private SchedulingExplanation refusals(SchedulingDecision made, int named) {
        decision.put("nodes", made.nodeCount());
        Map<List<String>, List<Rejection>> groups = new LinkedHashMap<>();
        made.rejections().forEach(one -> groups.computeIfAbsent(one.reasons(), reasons -> new ArrayList<>())
                .add(one));
        int each = Math.max(1, named / Math.max(1, groups.size()));
        groups.values().stream()
                .sorted(Comparator.comparing(List::size, Comparator.reverseOrder()))
                .limit(MOST_GROUPS)
                .forEach(group -> refusal(group, each));
        return this;
    }

    private void refusal(List<Rejection> group, int named) {
        record NearMiss(Rejection rejection, double distance) {}
        ObjectNode refusal = decision.withArrayProperty("refusals")
                .addObject()
                .put("plugin", group.get(0).plugin())
                .put("count", group.size());
        group.get(0).reasons().stream()
                .map(reason -> cut(reason, LONGEST_REMEDY))
                .forEach(refusal.putArray("reasons")::add);
        group.stream()
                .map(one -> new NearMiss(one, one.by().distance(one.of())))
                .sorted(Comparator.comparingDouble(NearMiss::distance))
                .limit(named)
                .map(NearMiss::rejection)
                .forEach(one -> refusal.withArrayProperty("nodes")
                        .addObject()
                        .put("name", one.node())
                        .put("remedy", cut(one.by().remedy(one.of()), LONGEST_REMEDY)));
    }

    private static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 3) + "...";
    }
}
