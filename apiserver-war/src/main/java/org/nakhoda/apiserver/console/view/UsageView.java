package org.nakhoda.apiserver.console.view;

import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.monitoring.resourcemetrics.ResourceMetricsScraper;
import org.nakhoda.apiserver.registry.watch.RequestSelectors;
import tools.jackson.databind.node.ObjectNode;

/** {@code usage}: CPU and memory of the last hour, for those who may see the pods or nodes that it is about. */
final class UsageView implements View {
    private final ResourceMetricsScraper metrics;
    private final SubrequestClient errands;

    UsageView(ResourceMetricsScraper metrics, SubrequestClient errands) {
        this.metrics = metrics;
        this.errands = errands;
    }

    @Override
    public ObjectNode of(ViewParameters asked, AuthorizedStoreView look) {
        return errands.ofTheLeader(asked.request()).map(ObjectNode.class::cast).orElseGet(() -> here(asked, look));
    }

    private ObjectNode here(ViewParameters asked, AuthorizedStoreView look) {
        String node = asked.text("node");
        String pod = asked.text("pod");
        String namespace = pod.isEmpty() ? asked.segment("namespace") : asked.required("namespace", "default");
        if (!node.isEmpty() && !namespace.isEmpty()) {
            throw ApiException.badRequest("node: cannot be used together with namespace");
        }
        boolean ofNodes = namespace.isEmpty();
        ResourceType type = look.kinds().get(ofNodes ? WellKnownKinds.NODES : WellKnownKinds.PODS);
        List<StoredItem> items = measured(type, namespace, ofNodes ? node : pod, asked, look);
        ObjectNode answer = metrics.hour(items.stream().map(StoredItem::stored).toList());
        if (!ofNodes) {
            return answer.putNull("capacity");
        }
        List<ObjectSummary> nodes = items.stream().map(look::facts).toList();
        answer.putObject("capacity")
                .put("cpu", nodes.stream().mapToLong(ObjectSummary::cpu).sum() / 1000.0)
                .put("memory", nodes.stream().mapToLong(ObjectSummary::memory).sum());
        return answer;
    }

    private static List<StoredItem> measured(
            ResourceType type, String namespace, String name, ViewParameters asked, AuthorizedStoreView look) {
        if (!name.isEmpty()) {
            look.require("get", type.resource(), namespace, name);
            return List.of(
                    look.item(type, namespace, name).orElseThrow(() -> ApiException.notFound(type.resource(), name)));
        }
        look.require("list", type.resource(), namespace, "");
        RequestSelectors selection = RequestSelectors.of(asked.request(), type);
        return look.items(type, namespace).stream()
                .filter(item -> selection.matches(item.stored()))
                .toList();
    }
}
