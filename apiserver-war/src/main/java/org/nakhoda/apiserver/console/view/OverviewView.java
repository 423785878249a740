package org.nakhoda.apiserver.console.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code overview}: nodes, namespaces and workloads by their health, and what is most wrong. */
final class OverviewView implements View {
    private static final int NODES = 200;
    private static final int NAMESPACES = 100;
    private static final int WORKLOADS = 60;
    private static final List<GroupResource> COUNTED = List.of(
            WellKnownKinds.NODES,
            WellKnownKinds.PODS,
            WellKnownKinds.DEPLOYMENTS,
            WellKnownKinds.STATEFUL_SETS,
            WellKnownKinds.DAEMON_SETS,
            WellKnownKinds.JOBS,
            WellKnownKinds.CRON_JOBS,
            WellKnownKinds.CLAIMS);

    /** The pods of a node or a namespace. */
    private static final class Load {
        final HealthCounts pods = new HealthCounts();
        final HealthCounts workloadCounts = new HealthCounts();
        final List<SummarizedObject> workloads = new ArrayList<>();
        long cpu;
        long memory;
    }

    @Override
    public ObjectNode of(ViewParameters asked, AuthorizedStoreView look) {
        String namespace = asked.segment("namespace");
        Map<GroupResource, List<SummarizedObject>> all = new HashMap<>();
        Function<GroupResource, List<SummarizedObject>> judged =
                resource -> all.computeIfAbsent(resource, fresh -> SummarizedObject.all(look, fresh, namespace));
        ObjectNode answer = Json.object();
        ObjectNode counts = answer.putObject("counts");
        for (GroupResource resource : COUNTED) {
            if (!look.scopes(resource, !resource.equals(WellKnownKinds.NODES), namespace)
                    .isEmpty()) {
                HealthCounts of = new HealthCounts();
                judged.apply(resource).forEach(one -> of.add(one.health()));
                counts.set(resource.resource(), of.json());
            }
        }
        List<SummarizedObject> nodes = judged.apply(WellKnownKinds.NODES);
        // how full a node is does not depend on the namespace that is looked at
        List<SummarizedObject> pods = namespace.isEmpty() || nodes.isEmpty()
                ? judged.apply(WellKnownKinds.PODS)
                : SummarizedObject.all(look, WellKnownKinds.PODS, "");
        answer.set("nodes", nodes(nodes, pods));
        answer.set("namespaces", namespaces(look, namespace, judged));
        answer.set(
                "problems", OverviewProblemSelector.among(all.values().stream().flatMap(List::stream), look.now()));
        return answer;
    }

    private static ArrayNode nodes(List<SummarizedObject> nodes, List<SummarizedObject> pods) {
        Map<String, Load> loads = new HashMap<>();
        nodes.forEach(node -> loads.put(node.item().name(), new Load()));
        for (SummarizedObject pod : pods) {
            Load load = loads.get(pod.item().stored().fields().get("spec.nodeName"));
            if (load != null) {
                load.pods.add(pod.health());
                load.cpu = sum(load.cpu, pod.facts().cpu());
                load.memory = sum(load.memory, pod.facts().memory());
            }
        }
        ArrayNode shown = Json.array();
        nodes.stream()
                .sorted(Comparator.comparing(SummarizedObject::health)
                        .thenComparing(node -> loads.get(node.item().name()).pods, HealthCounts.WORST_FIRST)
                        .thenComparing(node -> node.item().name(), CellOrder::naturally))
                .limit(NODES)
                .forEach(node -> {
                    Load load = loads.get(node.item().name());
                    ObjectNode one = node.verdict()
                            .into(shown.addObject().put("name", node.item().name()));
                    one.set("pods", load.pods.json());
                    one.putObject("cpu")
                            .put("allocatable", node.facts().cpu() / 1000.0)
                            .put("requested", load.cpu / 1000.0);
                    one.putObject("memory")
                            .put("allocatable", node.facts().memory())
                            .put("requested", load.memory);
                });
        return shown;
    }

    /** Anybody may ask for exabytes. */
    private static long sum(long one, long other) {
        return one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
    }

    private static ArrayNode namespaces(
            AuthorizedStoreView look, String only, Function<GroupResource, List<SummarizedObject>> judged) {
        Map<String, Load> loads = new HashMap<>();
        Stream.concat(
                        look.granted().stream(),
                        look.items(WellKnownKinds.NAMESPACES, "").stream().map(StoredItem::name))
                .filter(name -> only.isEmpty() || only.equals(name))
                .forEach(name -> loads.put(name, new Load()));
        List<ResourceType> workloads =
                WellKnownKinds.WORKLOADS.stream().map(look.kinds()::get).toList();
        Stream.concat(WellKnownKinds.WORKLOADS.stream(), Stream.of(WellKnownKinds.PODS))
                .flatMap(resource -> judged.apply(resource).stream())
                .forEach(one -> {
                    Load load = loads.computeIfAbsent(one.item().namespace(), name -> new Load());
                    if (one.item().resource().equals(WellKnownKinds.PODS)) {
                        load.pods.add(one.health());
                    }
                    List<KindReference> owners = one.facts().owners();
                    // what an operator's object owns stands for itself here
                    if (owners.isEmpty() || workloads.stream().noneMatch(owners.get(0)::isOf)) {
                        load.workloads.add(one);
                        load.workloadCounts.add(one.health());
                    }
                });
        ArrayNode shown = Json.array();
        loads.keySet().stream()
                .sorted(Comparator.comparing((String name) -> loads.get(name).workloadCounts, HealthCounts.WORST_FIRST)
                        .thenComparing(name -> loads.get(name).pods, HealthCounts.WORST_FIRST)
                        .thenComparing(name -> loads.get(name).workloads.isEmpty())
                        .thenComparing(CellOrder::naturally))
                .limit(NAMESPACES)
                .forEach(name -> namespace(shown.addObject().put("name", name), loads.get(name)));
        return shown;
    }

    private static void namespace(ObjectNode shown, Load load) {
        shown.set("pods", load.pods.json());
        ArrayNode workloads = shown.putArray("workloads");
        load.workloads.stream()
                .sorted(Comparator.comparing(SummarizedObject::health))
                .limit(WORKLOADS)
                .forEach(workload -> workloads.add(workload.described()));
        shown.put("more", load.workloads.size() - workloads.size());
    }
}
