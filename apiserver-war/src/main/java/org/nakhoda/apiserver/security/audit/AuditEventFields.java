package org.nakhoda.apiserver.security.audit;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.AddressValidation;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authn.UserInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The fields of Kubernetes' audit Event; what is empty is left out, as there. */
final class AuditEventFields {
    static final String API_VERSION = "audit.k8s.io/v1";

    private static final int LONGEST_AGENT = 1024;
    private static final DateTimeFormatter MICROS = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private AuditEventFields() {}

    /**
     * What is known when a request arrives.
     *
     * @param caller null for nobody
     */
    static ObjectNode ofArrival(
            AuditLevel level, UserInfo caller, ApiRequest request, RequestInfo target, Instant time) {
        ObjectNode event = Json.object()
                .put("kind", "Event")
                .put("apiVersion", API_VERSION)
                .put("level", level.toString())
                .put("auditID", request.header("audit-id").orElseGet(() -> UUID.randomUUID()
                        .toString()))
                .put("stage", AuditStage.REQUEST_RECEIVED.toString())
                .put("requestURI", request.uri())
                .put("verb", target.verb());
        event.set("user", caller == null ? Json.object() : user(caller));
        putAll(event, "sourceIPs", sources(request));
        String agent = request.header("user-agent").orElse("");
        fill(
                event,
                "userAgent",
                agent.length() > LONGEST_AGENT ? agent.substring(0, LONGEST_AGENT) + "...TRUNCATED" : agent);
        if (target.resourceRequest()) {
            ObjectNode reference = event.putObject("objectRef");
            fill(reference, "resource", target.resource());
            fill(reference, "namespace", target.namespace());
            fill(reference, "name", target.name());
            fill(reference, "apiGroup", target.group());
            fill(reference, "apiVersion", target.version());
            fill(reference, "subresource", target.subresource());
        }
        return event.put("requestReceivedTimestamp", time(time));
    }

    /** Adds to {@code objectRef} what only the body says, such as the name of a new object. */
    static void refer(ObjectNode event, JsonNode sent) {
        for (String field : List.of("name", "uid", "resourceVersion")) {
            fill(
                    event.withObjectProperty("objectRef"),
                    field,
                    sent.path("metadata").path(field).stringValue(""));
        }
    }

    static ObjectNode user(UserInfo user) {
        ObjectNode json = Json.object().put("username", user.name());
        fill(json, "uid", user.uid());
        putAll(json, "groups", new TreeSet<>(user.groups()));
        user.extra().forEach((key, values) -> putAll(json.withObjectProperty("extra"), key, values));
        return json;
    }

    /** @param answer tells more than the code if it is a Status */
    static ObjectNode status(int code, JsonNode answer) {
        ObjectNode status = Json.object().set("metadata", Json.object());
        if ("Status".equals(answer.path("kind").asString(""))
                && "v1".equals(answer.path("apiVersion").asString(""))) {
            for (String field : List.of("status", "message", "reason", "details")) {
                answer.optional(field).ifPresent(value -> status.set(field, value));
            }
        }
        return status.put("code", code);
    }

    static String time(Instant time) {
        return MICROS.format(time);
    }

    /** The last is the connection's, which the HTTP engine has added to the header; the others are the client's word. */
    private static List<String> sources(ApiRequest request) {
        String[] way = request.header("x-forwarded-for").orElse("").split(",", -1);
        List<String> sources = Arrays.stream(way, 0, way.length - 1)
                .map(String::strip)
                .filter(AddressValidation::isIp)
                .collect(Collectors.toCollection(ArrayList::new));
        request.header("x-real-ip")
                .filter(real -> AddressValidation.isIp(real) && !sources.contains(real))
                .ifPresent(sources::add);
        String peer = way[way.length - 1].strip();
        if (!peer.isEmpty() && (sources.isEmpty() || !peer.equals(sources.get(sources.size() - 1)))) {
            sources.add(peer);
        }
        return sources;
    }

    private static void fill(ObjectNode object, String field, String value) {
        if (value != null && !value.isEmpty() && !object.has(field)) {
            object.put(field, value);
        }
    }

    private static void putAll(ObjectNode object, String field, Collection<String> values) {
        if (!values.isEmpty()) {
            values.forEach(object.putArray(field)::add);
        }
    }
}
