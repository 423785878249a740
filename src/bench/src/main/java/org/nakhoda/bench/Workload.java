package org.nakhoda.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.patch.MergePatch;
import tools.jackson.databind.JsonNode;

/** One workload of {@code workloads.yaml}, which says what its parts mean. */
record Workload(
        String name,
        List<Batch> nodes,
        List<Batch> objects,
        List<Batch> before,
        List<Batch> measured,
        List<Batch> beside,
        int perSecond,
        List<Batch> after) {
    /** What the sizes in the file are for. */
    static final int NODES = 5000;

    /** @param share of the sizes in the file */
    static List<Workload> all(double share) throws IOException {
        File file = File.read(share);
        return file.root().path("workloads").valueStream().map(file::workload).toList();
    }

    static Workload churn() throws IOException {
        File file = File.read(1);
        return file.workload(file.root().path("churn"));
    }

    static int size(List<Batch> batches) {
        return batches.stream().mapToInt(Batch::count).sum();
    }

    private record File(JsonNode root, double share) {
        static File read(double share) throws IOException {
            try (InputStream in = Workload.class.getResourceAsStream("workloads.yaml")) {
                String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                return new File(Yaml.parse(text.replace("$namespace", Stagehand.NAMESPACE)), share);
            }
        }

        Workload workload(JsonNode stated) {
            return new Workload(
                    stated.path("name").asString(""),
                    batches(
                            stated.has("nodes")
                                    ? stated.path("nodes")
                                    : Json.array().add(Json.object()),
                            "node"),
                    batches(stated.path("objects"), "object"),
                    batches(stated.path("before"), "pod"),
                    batches(stated.path("measured"), "pod"),
                    batches(stated.path("beside"), "pod"),
                    stated.path("perSecond").asInt(1),
                    batches(stated.path("after"), "release"));
        }

        private List<Batch> batches(JsonNode stated, String usually) {
            return (stated.isObject() ? Json.array().add(stated) : stated)
                    .valueStream()
                    .map(one -> batch(one, root.path(one.path("like").asString(usually))))
                    .toList();
        }

        private Batch batch(JsonNode stated, JsonNode base) {
            JsonNode body = stated.has("with")
                    ? new MergePatch(stated.path("with"))
                            .apply(base.path("with").deepCopy())
                    : base.path("with");
            int count = stated.path("count").asInt(NODES);
            return new Batch(
                    base.path("method").asString("POST"),
                    stated.path("path").asString(base.path("path").asString("")),
                    stated.path("fixed").asBoolean(false) ? count : (int) Math.ceil(count * share),
                    body.toString());
        }
    }
}
