package org.nakhoda.scheduler.extender;

import static org.nakhoda.scheduler.extender.ExtenderHttpClient.field;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.scheduler.ExtenderConfiguration;
import org.nakhoda.scheduler.framework.Extender;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.framework.PostFilterResult;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Speaks the protocol of {@code k8s.io/kube-scheduler/extender/v1}. */
public final class HttpExtender implements Extender {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExtender.class);

    /** An extender scores from 0 to 10. */
    private static final int SCALE = 10;

    private final ExtenderConfiguration configuration;
    private final ExtenderHttpClient server;
    private final Function<PodInfo, JsonNode> pods;
    private final Function<String, JsonNode> nodes;

    /** @param pods and {@code nodes} give the objects whole, as the API has them */
    public HttpExtender(
            ExtenderConfiguration configuration, Function<PodInfo, JsonNode> pods, Function<String, JsonNode> nodes) {
        this.configuration = configuration;
        this.server = new ExtenderHttpClient(configuration);
        this.pods = pods;
        this.nodes = nodes;
    }

    @Override
    public String name() {
        return configuration.urlPrefix();
    }

    private boolean isAsked(String verb, PodInfo pod) {
        return !verb.isEmpty()
                && (configuration.managedResources().isEmpty()
                        || configuration.managedResources().stream()
                                .anyMatch(resource -> pod.requests().of(resource) > 0));
    }

    /** Empty if it is not asked, or has failed and may be ignored. */
    private Optional<JsonNode> ask(String verb, PodInfo pod, boolean ignorable, Consumer<ObjectNode> more) {
        if (!isAsked(verb, pod)) {
            return Optional.empty();
        }
        ObjectNode question = Json.object().set("Pod", pods.apply(pod));
        more.accept(question);
        try {
            return Optional.of(server.ask(verb, question));
        } catch (IllegalStateException e) {
            if (!ignorable) {
                throw e;
            }
            LOG.warn("Scheduling pod {} without an ignorable extender: {}", pod, e.getMessage());
            return Optional.empty();
        }
    }

    private void show(List<NodeInfo> shown, ObjectNode question) {
        if (configuration.nodeCacheCapable()) {
            shown.stream().map(NodeInfo::name).forEach(question.putArray("NodeNames")::add);
        } else {
            shown.stream()
                    .map(NodeInfo::name)
                    .map(nodes)
                    .forEach(question.putObject("Nodes").putArray("items")::add);
        }
    }

    @Override
    public Map<String, FilterResult.Rejected> filter(PodInfo pod, List<NodeInfo> feasible) {
        Map<String, FilterResult.Rejected> rejected = new HashMap<>();
        ask(configuration.filterVerb(), pod, configuration.ignorable(), question -> show(feasible, question))
                .ifPresent(response -> {
                    Set<String> kept = new HashSet<>();
                    field(response, "NodeNames").forEach(name -> kept.add(name.asString("")));
                    field(response, "Nodes")
                            .path("items")
                            .forEach(node -> kept.add(JsonTreeAccessors.text(node, "metadata", "name")));
                    feasible.stream()
                            .map(NodeInfo::name)
                            .filter(name -> !kept.contains(name))
                            .forEach(name -> {
                                JsonNode forGood = field(response, "FailedAndUnresolvableNodes")
                                        .path(name);
                                String reason = forGood.asString(field(response, "FailedNodes")
                                        .path(name)
                                        .asString("node(s) were rejected by an extender"));
                                rejected.put(
                                        name, new FilterResult.Rejected(List.of(reason), !forGood.isMissingNode()));
                            });
                });
        return rejected;
    }

    @Override
    public Map<String, Long> prioritize(PodInfo pod, List<NodeInfo> feasible) {
        Map<String, Long> scores = new HashMap<>();
        ask(configuration.prioritizeVerb(), pod, true, question -> show(feasible, question))
                .ifPresent(response -> response.forEach(one -> scores.put(
                        field(one, "Host").asString(""),
                        field(one, "Score").asLong(0) * configuration.weight() * SCALE)));
        return scores;
    }

    @Override
    public List<PostFilterResult.Preemption> preempt(
            PodInfo pod, List<PostFilterResult.Preemption> candidates, Snapshot snapshot) {
        return ask(
                        configuration.preemptVerb(),
                        pod,
                        configuration.ignorable(),
                        question -> showVictims(candidates, question))
                .map(response -> candidates.stream()
                        .map(one -> agreed(
                                one, field(response, "NodeNameToMetaVictims").path(one.node()), snapshot))
                        .filter(one -> !one.victims().isEmpty())
                        .toList())
                .orElse(candidates);
    }

    private void showVictims(List<PostFilterResult.Preemption> candidates, ObjectNode question) {
        boolean brief = configuration.nodeCacheCapable();
        ObjectNode byNode = question.putObject(brief ? "NodeNameToMetaVictims" : "NodeNameToVictims");
        for (PostFilterResult.Preemption one : candidates) {
            ArrayNode victims = byNode.putObject(one.node())
                    .put("NumPDBViolations", one.violations())
                    .putArray("Pods");
            one.victims()
                    .forEach(
                            victim -> victims.add(brief ? Json.object().put("UID", victim.uid()) : pods.apply(victim)));
        }
    }

    private static PostFilterResult.Preemption agreed(
            PostFilterResult.Preemption proposed, JsonNode response, Snapshot snapshot) {
        Set<String> uids = field(response, "Pods")
                .valueStream()
                .map(one -> field(one, "UID").asString(""))
                .collect(Collectors.toSet());
        return new PostFilterResult.Preemption(
                proposed.node(),
                snapshot.node(proposed.node()).orElseThrow().pods().stream()
                        .filter(pod -> uids.contains(pod.uid()))
                        .toList(),
                field(response, "NumPDBViolations").asInt(0));
    }

    @Override
    public boolean bind(PodInfo pod, String node) {
        if (!isAsked(configuration.bindVerb(), pod)) {
            return false;
        }
        server.ask(
                configuration.bindVerb(),
                Json.object()
                        .put("PodName", pod.name())
                        .put("PodNamespace", pod.namespace())
                        .put("PodUID", pod.uid())
                        .put("Node", node));
        return true;
    }
}
