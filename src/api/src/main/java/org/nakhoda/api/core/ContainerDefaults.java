package org.nakhoda.api.core;

import java.util.Map;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Kubernetes' documented defaults of a container, of whichever sort. */
final class ContainerDefaults {
    /** An optional registry, a path in lower case, and an optional tag. */
    private static final Pattern IMAGE =
            Pattern.compile("([\\w.-]++(:[0-9]++)?/)?[a-z0-9]++([._/-]++[a-z0-9]++)*+(:[\\w][\\w.-]{0,127})?");

    private ContainerDefaults() {}

    static void apply(ObjectNode container) {
        JsonTreeAccessors.defaultText(
                container, "imagePullPolicy", pullPolicy(JsonTreeAccessors.text(container, "image")));
        JsonTreeAccessors.defaultText(container, "terminationMessagePath", "/dev/termination-log");
        JsonTreeAccessors.defaultText(container, "terminationMessagePolicy", "File");
        ObjectNode resources = JsonTreeAccessors.child(container, "resources");
        ResourceRequirementsValidation.roundUp(resources.path("limits"));
        ResourceRequirementsValidation.roundUp(resources.path("requests"));
        for (ObjectNode port : JsonTreeAccessors.objects(container, "ports")) {
            JsonTreeAccessors.defaultText(port, "protocol", "TCP");
        }
        for (ObjectNode variable : JsonTreeAccessors.objects(container, "env")) {
            fieldReference(variable.path("valueFrom"));
        }
        probe(container, "livenessProbe");
        probe(container, "readinessProbe");
        probe(container, "startupProbe");
        JsonNode lifecycle = container.path("lifecycle");
        handler(lifecycle.path("postStart"));
        handler(lifecycle.path("preStop"));
        JsonNode security = container.path("securityContext");
        if (security instanceof ObjectNode context && !JsonTreeAccessors.absent(context, "procMount")) {
            JsonTreeAccessors.defaultChoice(context, "procMount", "Default");
        }
    }

    /** Requests that are not given are the limits; only pods have this default, templates do not. */
    static void requestsFromLimits(ObjectNode container) {
        if (container.path("resources") instanceof ObjectNode resources
                && resources.path("limits") instanceof ObjectNode limits
                && !limits.isEmpty()) {
            ObjectNode requests = JsonTreeAccessors.child(resources, "requests");
            for (Map.Entry<String, JsonNode> limit : limits.properties()) {
                if (!requests.has(limit.getKey())) {
                    requests.set(limit.getKey(), limit.getValue());
                }
            }
        }
    }

    /** On the host's network a container's ports are the host's ports. */
    static void hostPorts(ObjectNode container) {
        for (ObjectNode port : JsonTreeAccessors.objects(container, "ports")) {
            JsonTreeAccessors.defaultNonZero(port, "hostPort", JsonTreeAccessors.number(port, "containerPort", 0));
        }
    }

    /** {@code Always} for the tag "latest", which is also what an image without tag and digest means, if it is one. */
    static String pullPolicy(String image) {
        if (image.indexOf('@') >= 0 || !IMAGE.matcher(image).matches()) {
            return "IfNotPresent";
        }
        int colon = image.lastIndexOf(':');
        boolean tagged = colon > image.lastIndexOf('/');
        String tag = tagged ? image.substring(colon + 1) : "latest";
        return tag.equals("latest") ? "Always" : "IfNotPresent";
    }

    static void fieldReference(JsonNode source) {
        if (source.path("fieldRef") instanceof ObjectNode reference) {
            JsonTreeAccessors.defaultText(reference, "apiVersion", "v1");
        }
    }

    private static void probe(ObjectNode container, String field) {
        if (container.get(field) instanceof ObjectNode probe) {
            JsonTreeAccessors.defaultNonZero(probe, "timeoutSeconds", 1);
            JsonTreeAccessors.defaultNonZero(probe, "periodSeconds", 10);
            JsonTreeAccessors.defaultNonZero(probe, "successThreshold", 1);
            JsonTreeAccessors.defaultNonZero(probe, "failureThreshold", 3);
            handler(probe);
            if (probe.get("grpc") instanceof ObjectNode grpc && JsonTreeAccessors.absent(grpc, "service")) {
                grpc.put("service", "");
            }
        }
    }

    private static void handler(JsonNode handler) {
        if (handler.path("httpGet") instanceof ObjectNode httpGet) {
            JsonTreeAccessors.defaultText(httpGet, "path", "/");
            JsonTreeAccessors.defaultText(httpGet, "scheme", "HTTP");
        }
    }
}
