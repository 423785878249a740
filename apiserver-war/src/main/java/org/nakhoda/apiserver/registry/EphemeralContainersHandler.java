package org.nakhoda.apiserver.registry;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.Strategy;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code pods/ephemeralcontainers}, by which a running pod is debugged: takes {@code spec.ephemeralContainers}, and
 * nothing else, from the body. Containers can be added; those that are there stay as they are.
 */
final class EphemeralContainersHandler extends PartialUpdateSubresourceHandler {
    private static final String LIST = "ephemeralContainers";
    /** What a container that nobody restarts and nobody counts on cannot have. */
    private static final List<String> FORBIDDEN =
            List.of("ports", "livenessProbe", "readinessProbe", "startupProbe", "lifecycle", "resources");

    private final UpdateOperation update;

    EphemeralContainersHandler(GetHandler get, UpdateOperation update) {
        super(get);
        this.update = update;
    }

    @Override
    byte[] write(RequestContext call, UpdateOperation.Change submitted) {
        return update.updateFields(call, submitted, (current, sent) -> with(call, current, sent));
    }

    private static ObjectNode with(RequestContext call, ObjectNode current, ObjectNode wanted) {
        ObjectNode pod = current.deepCopy();
        ServerSetMetadata.takePrecondition(call, pod, wanted, current);
        ObjectNode spec = pod.withObject("/spec");
        JsonNode containers = wanted.path("spec").path(LIST);
        if (containers.isEmpty()) {
            spec.remove(LIST);
        } else {
            spec.set(LIST, containers);
        }
        Strategy strategy = call.type().strategy();
        strategy.setDefaults(pod);
        strategy.prepareForUpdate(pod, current);
        ValidationErrors.check(call.type(), call.name(), errors -> {
            if (current.path("metadata").path("annotations").has("kubernetes.io/config.mirror")) {
                errors.forbidden(FieldPath.of("spec").child(LIST), "static pods do not support ephemeral containers");
            }
            errors.addNew(pod, current, strategy::validate);
            validate(pod.path("spec"), current.path("spec"), errors);
        });
        return pod;
    }

    private static void validate(JsonNode spec, JsonNode old, FieldErrors errors) {
        FieldPath path = FieldPath.of("spec").child(LIST);
        Set<String> targets = new HashSet<>();
        for (String list : List.of("containers", "initContainers")) {
            JsonTreeAccessors.objects(spec, list)
                    .forEach(container -> targets.add(JsonTreeAccessors.text(container, "name")));
        }
        Map<String, ObjectNode> present = new HashMap<>();
        int index = 0;
        for (ObjectNode container : JsonTreeAccessors.objects(spec, LIST)) {
            FieldPath at = path.index(index++);
            present.put(JsonTreeAccessors.text(container, "name"), container);
            FORBIDDEN.stream()
                    .filter(field -> !JsonTreeAccessors.isEmpty(container.path(field)))
                    .forEach(field -> errors.forbidden(at.child(field), "cannot be set for an Ephemeral Container"));
            String target = JsonTreeAccessors.text(container, "targetContainerName");
            if (!target.isEmpty() && !targets.contains(target)) {
                errors.notFound(at.child("targetContainerName"), container.path("targetContainerName"));
            }
        }
        for (ObjectNode container : JsonTreeAccessors.objects(old, LIST)) {
            String name = JsonTreeAccessors.text(container, "name");
            ObjectNode now = present.get(name);
            if (now == null) {
                errors.forbidden(path, "existing ephemeral container \"" + name + "\" may not be removed");
            } else if (!now.equals(container)) {
                errors.forbidden(path, "existing ephemeral container \"" + name + "\" may not be changed");
            }
        }
    }
}
