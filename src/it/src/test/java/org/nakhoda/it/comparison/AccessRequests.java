package org.nakhoda.it.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.it.cluster.ApiObjects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests that each of the {@link Tenants} sends. Every write is a dry run. */
final class AccessRequests {
    private static final String DRY_RUN = "dryRun=All";

    /** These would connect to the sample's addresses, so they are aimed at an object that does not exist. */
    private static final Set<String> CONNECTING = Set.of("proxy", "exec", "attach", "portforward", "log");

    private static final Set<String> UPDATED = Set.of("status", "scale", "approval", "resize", "ephemeralcontainers");

    private AccessRequests() {}

    /** Every verb for the sample's resource, and its subresources. */
    static List<ComparisonRequest> of(Sample sample) {
        String collection = sample.collection();
        String object = collection + "/" + sample.name();
        List<ComparisonRequest> questions = new ArrayList<>();
        ObjectNode another = sample.object().deepCopy();
        if (sample.isStored() && !sample.name().contains(".")) {
            another.withObject("metadata").put("name", "another");
        }
        questions.add(question(sample.kind(), "create", "POST", collection, another.toString()));
        if (!sample.isStored()) {
            return questions;
        }
        questions.add(question(sample.kind(), "get", "GET", object, ""));
        questions.add(question(sample.kind(), "list", "GET", collection, ""));
        questions.add(question(sample.kind(), "watch", "GET", collection + "?watch=true", ""));
        questions.add(
                question(sample.kind(), "update", "PUT", object, sample.object().toString()));
        questions.add(question(sample.kind(), "patch", "PATCH", object, "{}"));
        questions.add(question(sample.kind(), "delete", "DELETE", object, ""));
        questions.add(question(sample.kind(), "deletecollection", "DELETE", collection + "?labelSelector=none", ""));
        if (sample.type().namespaced()) {
            String everywhere = collection.replace("/namespaces/" + Sample.NAMESPACE, "");
            questions.add(question(sample.kind(), "list all namespaces", "GET", everywhere, ""));
        }
        for (String subresource : sample.type().subresources()) {
            if (CONNECTING.contains(subresource)) {
                String absent = collection + "/absent/" + subresource;
                questions.add(question(sample.kind(), "get " + subresource, "GET", absent, ""));
                questions.add(question(sample.kind(), "create " + subresource, "POST", absent, ""));
            } else if (UPDATED.contains(subresource)) {
                String path = object + "/" + subresource;
                questions.add(question(sample.kind(), "get " + subresource, "GET", path, ""));
                questions.add(question(sample.kind(), "patch " + subresource, "PATCH", path, "{}"));
            }
        }
        return questions;
    }

    /** The cases of {@code access-cases.yaml}. */
    static List<ComparisonRequest> listed() {
        JsonNode cases = Yaml.parse(ApiObjects.read(AccessRequests.class, "access-cases.yaml", Map.of()));
        List<ComparisonRequest> questions = new ArrayList<>();
        for (JsonNode guard : cases.path("guards")) {
            String[] request = guard.path(1).asString().split(" ");
            String body = guard.has(2) ? Json.mapper().writeValueAsString(guard.path(2)) : "";
            questions.add(question("(guard)", guard.path(0).asString(), request[0], request[1], body));
        }
        for (JsonNode odd : cases.path("paths")) {
            for (String method : List.of("GET", "PATCH", "DELETE")) {
                String path = odd.asString();
                questions.add(
                        question("(path)", method + " " + path, method, path, method.equals("PATCH") ? "{}" : ""));
            }
        }
        return questions;
    }

    private static ComparisonRequest question(String kind, String what, String method, String target, String body) {
        String uri = method.equals("GET") ? target : target + (target.contains("?") ? "&" : "?") + DRY_RUN;
        return ComparisonRequest.of(kind, "access", what, "", method, uri).with(ComparisonRequest.JSON, body);
    }
}
