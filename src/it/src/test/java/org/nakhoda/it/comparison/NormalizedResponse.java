package org.nakhoda.it.comparison;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * What a server says, as facts that can be compared: each value in the answer by its place, without what is another one each
 * time. Of an error, its reason and the fields at fault.
 *
 * @param message for people, and no fact
 */
record NormalizedResponse(int code, SortedMap<String, String> facts, String message) {
    private static final Set<String> ALWAYS_NEW =
            Set.of("creationTimestamp", "resourceVersion", "time", "continue", "uid", "token");
    private static final Set<String> ALLOCATED = Set.of("clusterIP", "clusterIPs", "nodePort", "healthCheckNodePort");
    /** Explanations are each server's own. */
    private static final Set<String> SENTENCES = Set.of("description", "message", "error");

    /** A server writes that time itself, in seconds: whether a request has changed it depends on whether a second has passed. */
    private static final String CHANGED_WITH_THE_SECOND = "f:lastPhaseTransitionTime";

    private static final Pattern GENERATED = Pattern.compile("(kube-api-access-)\\w{5}");
    private static final Pattern AGE = Pattern.compile("(\\d+[smhd]){1,2}");
    private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT.*Z");

    static NormalizedResponse of(ComparisonRequest question, int code, int warnings, JsonNode body) {
        SortedMap<String, String> facts = new TreeMap<>();
        if (warnings > 0) {
            facts.put("warnings", Integer.toString(warnings));
        }
        if (code < 300) {
            new Reader(question, facts).read(ApiDescription.comparable(body), "", "");
            return new NormalizedResponse(code, facts, "");
        }
        facts.put("reason", body.path("reason").asString(""));
        for (JsonNode cause : body.path("details").path("causes")) {
            facts.put(
                    "fault in " + cause.path("field").asString(""),
                    cause.path("reason").asString(""));
        }
        for (String name : Set.of("group", "kind", "name")) {
            Optional.ofNullable(body.path("details").get(name)).ifPresent(value -> facts.put(name, value.asString("")));
        }
        return new NormalizedResponse(code, facts, body.path("message").asString(body.toString()));
    }

    boolean isAccepted() {
        return code < 300;
    }

    /** What a server says of a request that it could not deal with tells nothing about the request. */
    boolean hasFailed() {
        return code >= 500;
    }

    private record Reader(ComparisonRequest question, SortedMap<String, String> facts) {
        /** @param name of the field that the value is in, directly or in a list */
        void read(JsonNode value, String at, String name) {
            if (value.isObject()) {
                if (value.isEmpty()) {
                    facts.put(at, "{}");
                }
                for (Map.Entry<String, JsonNode> field : value.properties()) {
                    String inner = field.getKey();
                    boolean sentence =
                            SENTENCES.contains(inner) && field.getValue().isString();
                    if (!sentence && !inner.equals(CHANGED_WITH_THE_SECOND)) {
                        read(field.getValue(), at.isEmpty() ? inner : at + "." + inner, inner);
                    }
                }
            } else if (value.isArray()) {
                int position = 0;
                for (JsonNode element : value) {
                    read(element, at + "[" + name(element, position++) + "]", name);
                }
            } else if (!value.isNull() && !value.isMissingNode()) {
                // null and an empty list are one to every client
                facts.put(at, text(value, name));
            }
        }

        /** Objects in lists, and who manages fields, are told apart by name, so that one more among many is one difference. */
        private static String name(JsonNode element, int position) {
            String name = element.path("metadata").path("name").asString("");
            String manager = element.path("manager").asString("");
            return !name.isEmpty() ? name : !manager.isEmpty() ? manager : Integer.toString(position);
        }

        private String text(JsonNode value, String name) {
            String text = value.isString() ? value.stringValue() : value.toString();
            if (ALWAYS_NEW.contains(name) && !text.isEmpty()) {
                return "(new)";
            }
            if (ALLOCATED.contains(name)
                    && !text.equals("None")
                    && !question.body().contains(text)) {
                return "(allocated)";
            }
            if (UUID.matcher(text).matches() && !question.body().contains(text)) {
                return "(a uid)";
            }
            if (TIME.matcher(text).matches() && isNow(text)) {
                return "(now)";
            }
            if (name.equals("cells") && AGE.matcher(text).matches()) {
                return "(age)";
            }
            return GENERATED.matcher(text).replaceAll("$1(generated)");
        }

        private static boolean isNow(String time) {
            try {
                Instant instant = OffsetDateTime.parse(time).toInstant();
                return Duration.between(instant, Instant.now()).abs().toHours() < 2;
            } catch (DateTimeParseException e) {
                return false;
            }
        }
    }
}
