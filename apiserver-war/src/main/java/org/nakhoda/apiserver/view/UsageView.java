package org.nakhoda.apiserver.view;

import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.resourcemetrics.ResourceMetrics;
import org.nakhoda.apiserver.watch.Selection;
import tools.jackson.databind.node.ObjectNode;

/** {@code usage}: CPU and memory of the last hour, for those who may see the pods or nodes that it is about. */
final class UsageView implements View {
    private final ResourceMetrics metrics;
    private final Errands errands;

    UsageView(ResourceMetrics metrics, Errands errands) {
        this.metrics = metrics;
        this.errands = errands;
    }

    @Override
    public ObjectNode of(Asked asked, Look look) {
        return errands.ofTheLeader(asked.request()).map(ObjectNode.class::cast).orElseGet(() -> here(asked, look));
    }

    private ObjectNode here(Asked asked, Look look) {
        String node = asked.text("node");
        String pod = asked.text("pod");
        String namespace = pod.isEmpty() ? asked.segment("namespace") : asked.required("namespace", "default");
        if (!node.isEmpty() && !namespace.isEmpty()) {
            throw ApiException.badRequest("node: cannot be given together with namespace; ask for one of them");
        }
        boolean ofNodes = namespace.isEmpty();
        ResourceType type = look.kinds().get(ofNodes ? Kinds.NODES : Kinds.PODS);
        List<Item> items = measured(type, namespace, ofNodes ? node : pod, asked, look);
        ObjectNode answer = metrics.hour(items.stream().map(Item::stored).toList());
        if (!ofNodes) {
            return answer.putNull("capacity");
        }
        List<Facts> nodes = items.stream().map(look::facts).toList();
        answer.putObject("capacity")
                .put("cpu", nodes.stream().mapToLong(Facts::cpu).sum() / 1000.0)
                .put("memory", nodes.stream().mapToLong(Facts::memory).sum());
        return answer;
    }

    private static List<Item> measured(ResourceType type, String namespace, String name, Asked asked, Look look) {
        if (!name.isEmpty()) {
            look.require("get", type.resource(), namespace, name);
            return List.of(
                    look.item(type, namespace, name).orElseThrow(() -> ApiException.notFound(type.resource(), name)));
        }
        look.require("list", type.resource(), namespace, "");
        Selection selection = Selection.of(asked.request(), type);
        return look.items(type, namespace).stream()
                .filter(item -> selection.matches(item.stored()))
                .toList();
    }
}
