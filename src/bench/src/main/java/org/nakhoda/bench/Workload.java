package org.nakhoda.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiFunction;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.patch.MergePatch;
import tools.jackson.databind.JsonNode;

/**
 * One workload of Kubernetes' scheduler benchmark, as {@code workloads.yaml} has it: with its sizes for 5,000 nodes.
 *
 * @param objects other ones than nodes and pods, by the path of their collection
 */
record Workload(String name, List<Batch> nodes, List<Batch> objects, List<Batch> before, Batch measured) {
    static final int NODES = 5000;

    /** @param template in which {@code $i} is the object's number, {@code $range} a network, {@code $node} a node's name and {@code $zone} one of three zones */
    record Batch(String path, int count, String template) {
        String object(int number, int nodeCount) {
            return template.replace("$i", Integer.toString(number))
                    .replace("$node", "bench-" + number % nodeCount)
                    .replace("$range", "100." + (64 + number / 256) + "." + number % 256 + ".0/24")
                    .replace("$zone", "zone-" + number % 3);
        }
    }

    /** @param share of the sizes in the file */
    static List<Workload> all(double share, String namespace) throws IOException {
        JsonNode file;
        try (InputStream in = Workload.class.getResourceAsStream("workloads.yaml")) {
            file = Yaml.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("$namespace", namespace));
        }
        BiFunction<JsonNode, String, Batch> batch = (stated, kind) -> {
            JsonNode base = file.path(kind);
            JsonNode object = stated.path("with").isMissingNode()
                    ? base.path("with")
                    : new MergePatch(stated.path("with"))
                            .apply(base.path("with").deepCopy());
            int count = stated.path("count").asInt(NODES);
            return new Batch(
                    stated.path("path").asString(base.path("path").asString("")),
                    stated.path("fixed").asBoolean(false) ? count : (int) Math.ceil(count * share),
                    object.toString());
        };
        return file.path("workloads")
                .valueStream()
                .map(one -> new Workload(
                        one.path("name").asString(),
                        one.has("nodes")
                                ? one.path("nodes")
                                        .valueStream()
                                        .map(stated -> batch.apply(stated, "node"))
                                        .toList()
                                : List.of(batch.apply(Json.object(), "node")),
                        one.path("objects")
                                .valueStream()
                                .map(stated -> batch.apply(stated, "object"))
                                .toList(),
                        one.path("before")
                                .valueStream()
                                .map(stated -> batch.apply(stated, "pod"))
                                .toList(),
                        batch.apply(one.path("measured"), "pod")))
                .toList();
    }
}
