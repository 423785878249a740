package org.nakhoda.it.comparison;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Objects that are not there yet: each sample as it is, and with each of its fields changed. */
final class CreateRequests {
    private static final String TOPIC = "create";

    private CreateRequests() {}

    static List<ComparisonRequest> of(Sample sample) {
        ObjectNode object = sample.object();
        List<ComparisonRequest> questions = new ArrayList<>();
        questions.add(question(sample, "", "as it is").with(object));
        for (FieldLocation place : FieldLocation.in(object)) {
            for (Variant variant : Variant.of(place.of(object))) {
                questions.add(question(sample, place.toString(), variant.name() + place.position())
                        .with(place.changed(object, variant.value())));
            }
        }
        questions.add(question(sample, "", "as YAML").with("application/yaml", Yaml.write(object)));
        questions.add(question(sample, "", "answered in YAML").with(object).accepting("application/yaml"));
        if (ProtobufEncoder.knows(sample.type().apiVersion(), sample.type().kind())) {
            questions.add(question(sample, "", "as protobuf").with(ProtobufDecoder.MEDIA_TYPE, object));
            questions.add(
                    question(sample, "", "answered in protobuf").with(object).accepting(ProtobufDecoder.MEDIA_TYPE));
        }
        strictness(sample, questions);
        metadata(sample, questions);
        return questions;
    }

    private static ComparisonRequest question(Sample sample, String place, String variant) {
        return sample.toAll(TOPIC, place, variant, "POST", "?dryRun=All");
    }

    /** Fields that nobody knows, or that are there twice. */
    private static void strictness(Sample sample, List<ComparisonRequest> questions) {
        String sound = Json.mapper().writeValueAsString(sample.object());
        String odd = "{\"bogus\":1,\"kind\":\"" + sample.type().kind() + "\"," + sound.substring(1, sound.length() - 1)
                + ",\"other\":{}}";
        for (String how : List.of("Strict", "Warn", "Ignore", "strict")) {
            questions.add(sample.toAll(TOPIC, "fieldValidation", how, "POST", "?dryRun=All&fieldValidation=" + how)
                    .with(ComparisonRequest.JSON, odd));
        }
    }

    private static void metadata(Sample sample, List<ComparisonRequest> questions) {
        for (String metadata : List.of(
                "{\"generateName\":\"g-\"}",
                "{\"generateName\":\"G_\"}",
                "{\"namespace\":\"elsewhere\"}",
                "{\"namespace\":\"default\"}",
                "{\"resourceVersion\":\"5\"}",
                "{\"uid\":\"5\"}",
                "{\"generation\":5}",
                "{\"selfLink\":\"/x\"}",
                "{\"deletionTimestamp\":\"2026-01-02T03:04:05Z\",\"deletionGracePeriodSeconds\":5}",
                "{\"finalizers\":[\"x\"]}",
                "{\"finalizers\":[\"e.com/x\",\"e.com/x\"]}",
                "{\"managedFields\":[{\"manager\":\"m\"}]}",
                "{\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"o\"}]}",
                "{\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"o\",\"uid\":\"u\"}]}")) {
            ObjectNode object = sample.object().deepCopy();
            JsonNode more = Json.parse(metadata);
            more.properties().forEach(field -> object.withObject("/metadata").set(field.getKey(), field.getValue()));
            questions.add(question(sample, "metadata", metadata).with(object));
        }
    }
}
