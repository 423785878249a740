package org.nakhoda.it.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.schema.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is asked about an object that is there: to change it in every way, to read it, and to delete it. */
final class ExistingObjectRequests {
    private static final String STRATEGIC = "application/strategic-merge-patch+json";
    private static final String TRIAL = "?dryRun=All";

    private final Sample sample;
    private final ObjectNode object;
    private final List<ComparisonRequest> questions = new ArrayList<>();

    private ExistingObjectRequests(Sample sample) {
        this.sample = sample;
        this.object = sample.object();
    }

    static List<ComparisonRequest> questions(Sample sample) {
        ExistingObjectRequests standing = new ExistingObjectRequests(sample);
        standing.updates();
        standing.patches();
        standing.applications();
        standing.subresources();
        standing.questions.addAll(ReadRequests.of(sample));
        standing.deletions();
        return standing.questions;
    }

    private ComparisonRequest question(String topic, FieldLocation place, String variant, String method, String query) {
        return sample.about(topic, place.toString(), variant + place.position(), method, query);
    }

    private void updates() {
        questions.add(sample.about("update", "", "as it was", "PUT", TRIAL).with(object));
        questions.add(sample.about("update", "", "as protobuf", "PUT", TRIAL).with(ProtobufDecoder.MEDIA_TYPE, object));
        for (FieldLocation place : FieldLocation.in(object)) {
            for (Variant variant : List.of(new Variant("left out", null), Variant.other(place.of(object)))) {
                questions.add(question("update", place, variant.name(), "PUT", TRIAL)
                        .with(place.changed(object, variant.value())));
            }
        }
    }

    private void patches() {
        for (FieldLocation place : FieldLocation.in(object)) {
            JsonNode other = Variant.other(place.of(object)).value();
            for (String operation : List.of("remove", "replace", "test", "add")) {
                ObjectNode step = Json.object().put("op", operation).put("path", place.pointer());
                if (!operation.equals("remove")) {
                    step.set("value", other);
                }
                questions.add(question("JSON patch", place, operation, "PATCH", TRIAL)
                        .with("application/json-patch+json", Json.array().add(step)));
            }
            if (!place.isInLists()) {
                ObjectNode patch = place.alone(other);
                questions.add(question("merge patch", place, "another", "PATCH", TRIAL)
                        .with(LiveServer.MERGE, patch));
                ObjectNode none = place.alone(Json.mapper().nullNode());
                questions.add(
                        question("merge patch", place, "null", "PATCH", TRIAL).with(LiveServer.MERGE, none));
                questions.add(question("strategic patch", place, "another", "PATCH", TRIAL)
                        .with(STRATEGIC, patch));
                questions.add(question("strategic patch", place, "null", "PATCH", TRIAL)
                        .with(STRATEGIC, none));
                if (place.of(object).isArray()) {
                    lists(place);
                }
            }
        }
    }

    /** What a strategic patch may say about a list. */
    private void lists(FieldLocation place) {
        JsonNode first = place.of(object).path(0);
        if (!first.isObject() || first.isEmpty()) {
            return;
        }
        Map.Entry<String, JsonNode> key = first.properties().iterator().next();
        for (String directive : List.of("delete", "replace", "merge", "bogus")) {
            ObjectNode element = Json.object().put("$patch", directive);
            element.set(key.getKey(), key.getValue());
            questions.add(question("strategic patch", place, "$patch: " + directive, "PATCH", TRIAL)
                    .with(STRATEGIC, place.alone(Json.array().add(element))));
        }
        ObjectNode element = Json.object();
        element.set(key.getKey(), key.getValue());
        questions.add(question("strategic patch", place, "an element's key alone", "PATCH", TRIAL)
                .with(STRATEGIC, place.alone(Json.array().add(element))));
    }

    private void applications() {
        String same = TRIAL + "&fieldManager=" + LiveServer.MANAGER;
        String second = TRIAL + "&fieldManager=second";
        questions.add(sample.about("apply", "", "again", "PATCH", same).with(LiveServer.APPLY, object));
        questions.add(sample.about("apply", "", "the same by another", "PATCH", second)
                .with(LiveServer.APPLY, object));
        questions.add(sample.about("apply", "", "by nobody", "PATCH", TRIAL).with(LiveServer.APPLY, object));
        for (FieldLocation place : FieldLocation.in(object)) {
            if (place.isIdentity()) {
                continue;
            }
            ObjectNode without = place.changed(object, null);
            ObjectNode other =
                    place.changed(object, Variant.other(place.of(object)).value());
            questions.add(question("apply", place, "left out", "PATCH", same).with(LiveServer.APPLY, without));
            questions.add(question("apply", place, "another", "PATCH", same).with(LiveServer.APPLY, other));
            questions.add(question("apply", place, "another by another", "PATCH", second)
                    .with(LiveServer.APPLY, other));
            questions.add(question("apply", place, "another by another, by force", "PATCH", second + "&force=true")
                    .with(LiveServer.APPLY, other));
        }
    }

    private void subresources() {
        ResourceType type = sample.type();
        if (type.subresources().contains("status")) {
            questions.add(sample.about("status", "", "read", "GET", "/status"));
            questions.add(sample.about("status", "", "as it was", "PUT", "/status" + TRIAL)
                    .with(object));
            questions.add(sample.about("status", "metadata.labels", "another", "PATCH", "/status" + TRIAL)
                    .with(LiveServer.MERGE, "{\"metadata\":{\"labels\":{\"m\":\"n\"}},\"spec\":{\"bogus\":1}}"));
            Schema status = type.schema().properties().get("status");
            status.properties().forEach((name, schema) -> {
                for (Variant variant : GeneratedValues.valuesOf(schema)) {
                    ObjectNode patch = Json.object();
                    patch.putObject("status").set(name, variant.value());
                    questions.add(sample.about("status", "status." + name, variant.name(), "PATCH", "/status" + TRIAL)
                            .with(LiveServer.MERGE, patch));
                }
            });
        }
        if (type.scale() != null) {
            questions.add(sample.about("scale", "", "read", "GET", "/scale"));
            for (String replicas : List.of("0", "7", "-1", "null", "\"5\"", "5000000000")) {
                String body = "{\"kind\":\"Scale\",\"apiVersion\":\"autoscaling/v1\",\"metadata\":{\"name\":\""
                        + sample.name() + "\",\"namespace\":\"" + Sample.NAMESPACE + "\"},\"spec\":{\"replicas\":"
                        + replicas + "}}";
                questions.add(sample.about("scale", "spec.replicas", replicas, "PUT", "/scale" + TRIAL)
                        .with(ComparisonRequest.JSON, body));
                questions.add(sample.about("scale", "spec.replicas", replicas + " patched", "PATCH", "/scale" + TRIAL)
                        .with(LiveServer.MERGE, "{\"spec\":{\"replicas\":" + replicas + "}}"));
            }
        }
        questions.addAll(SubresourceRequests.of(sample));
    }

    private void deletions() {
        for (String options : List.of(
                "{}",
                "{\"propagationPolicy\":\"Foreground\"}",
                "{\"propagationPolicy\":\"Orphan\"}",
                "{\"propagationPolicy\":\"Later\"}",
                "{\"orphanDependents\":true}",
                "{\"orphanDependents\":true,\"propagationPolicy\":\"Orphan\"}",
                "{\"gracePeriodSeconds\":5}",
                "{\"gracePeriodSeconds\":-1}",
                "{\"gracePeriodSeconds\":\"x\"}",
                "{\"preconditions\":{\"uid\":\"x\"}}",
                "{\"preconditions\":{\"resourceVersion\":\"1\"}}",
                "{\"dryRun\":[\"Some\"]}",
                "{\"kind\":\"DeleteOptions\",\"apiVersion\":\"v1\",\"bogus\":1}")) {
            // what the query says counts only without a body
            ObjectNode trial = (ObjectNode) Json.parse(options);
            if (!trial.has("dryRun")) {
                trial.putArray("dryRun").add("All");
            }
            questions.add(sample.about("delete", "", options, "DELETE", "").with(trial));
        }
        questions.add(sample.toAll("delete", "", "all", "DELETE", TRIAL + "&labelSelector=l%3Dv"));
    }
}
