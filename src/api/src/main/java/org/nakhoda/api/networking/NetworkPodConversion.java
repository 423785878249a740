package org.nakhoda.api.networking;

import java.util.List;
import org.nakhoda.api.catalogue.Conversion;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Takes out of a stored pod what the network has to know. What is not named here stays unseen. */
final class NetworkPodConversion implements Conversion {
    private static final List<String> METADATA = List.of("name", "namespace", "uid", "resourceVersion", "labels");
    private static final List<String> SPEC = List.of("nodeName", "hostNetwork");
    private static final List<String> PORT = List.of("name", "protocol", "containerPort");
    private static final List<String> STATUS = List.of("phase", "podIPs");

    @Override
    public GroupResource storedAs() {
        return GroupResource.core("pods");
    }

    @Override
    public boolean isExcerpt() {
        return true;
    }

    @Override
    public ObjectNode fromStorage(ObjectNode pod) {
        ObjectNode shown = Json.object()
                .put("kind", NetworkPodKind.KIND)
                .put("apiVersion", NetworkPodKind.GROUP + "/" + NetworkPodKind.VERSION);
        copy(METADATA, pod.path("metadata"), shown.putObject("metadata"));
        ObjectNode spec = shown.putObject("spec");
        copy(SPEC, pod.path("spec"), spec);
        JsonTreeAccessors.objects(pod.path("spec"), "containers").forEach(container -> ports(container, spec));
        for (ObjectNode container : JsonTreeAccessors.objects(pod.path("spec"), "initContainers")) {
            if (JsonTreeAccessors.text(container, "restartPolicy").equals("Always")) {
                ports(container, spec);
            }
        }
        copy(STATUS, pod.path("status"), shown.putObject("status"));
        return shown;
    }

    private static void ports(ObjectNode container, ObjectNode spec) {
        ArrayNode named = Json.object().putArray("ports");
        for (ObjectNode port : JsonTreeAccessors.objects(container, "ports")) {
            if (!JsonTreeAccessors.text(port, "name").isEmpty()) {
                copy(PORT, port, named.addObject());
            }
        }
        if (!named.isEmpty()) {
            JsonTreeAccessors.list(spec, "containers").addObject().set("ports", named);
        }
    }

    private static void copy(List<String> fields, JsonNode from, ObjectNode to) {
        for (String field : fields) {
            JsonNode value = from.get(field);
            if (value != null) {
                to.set(field, value.deepCopy());
            }
        }
    }

    @Override
    public ObjectNode toStorage(ObjectNode object) {
        throw new UnsupportedOperationException("cannot be converted to a Pod");
    }
}
