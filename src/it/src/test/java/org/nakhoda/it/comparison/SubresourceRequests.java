package org.nakhoda.it.comparison;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.json.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Subresources that only one or two kinds have, from {@code subresources.yaml}. */
final class SubresourceRequests {
    private static final JsonNode ALL = read();

    private SubresourceRequests() {}

    private static JsonNode read() {
        try (InputStream in = SubresourceRequests.class.getResourceAsStream("subresources.yaml")) {
            return Yaml.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<ComparisonRequest> of(Sample sample) {
        List<ComparisonRequest> questions = new ArrayList<>();
        for (JsonNode one : ALL) {
            if (!one.path("of").stringValue().equals(sample.type().kind())) {
                continue;
            }
            String subresource = one.path("subresource").stringValue();
            String method = one.path("method").stringValue();
            String type = one.path("as").asString(ComparisonRequest.JSON);
            ObjectNode body = (ObjectNode) one.path("body");
            String query = "/" + subresource + "?dryRun=All";
            questions.add(
                    sample.about(subresource, "", "as it is", method, query).with(type, body));
            for (FieldLocation place : FieldLocation.in(body)) {
                for (Variant variant : Variant.of(place.of(body))) {
                    questions.add(sample.about(
                                    subresource, place.toString(), variant.name() + place.position(), method, query)
                            .with(type, place.changed(body, variant.value())));
                }
            }
        }
        return questions;
    }
}
