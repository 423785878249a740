package org.nakhoda.apiserver.registry;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.Strategy;
import org.nakhoda.api.core.PodLevelResourceDefaults;
import org.nakhoda.api.core.PodResizeValidation;
import tools.jackson.databind.node.ObjectNode;

/** {@code pods/resize}: takes what containers ask for, and nothing else, from the body. */
final class PodResizeHandler extends PartialUpdateSubresourceHandler {
    private final UpdateOperation update;

    PodResizeHandler(GetHandler get, UpdateOperation update) {
        super(get);
        this.update = update;
    }

    @Override
    byte[] write(RequestContext call, UpdateOperation.Change submitted) {
        return update.updateFields(call, submitted, (current, sent) -> with(call, current, sent));
    }

    private static ObjectNode with(RequestContext call, ObjectNode current, ObjectNode wanted) {
        Strategy strategy = call.type().strategy();
        ObjectNode pod = current.deepCopy();
        ServerSetMetadata.takePrecondition(call, pod, wanted, current);
        if (wanted.get("spec") instanceof ObjectNode spec) {
            pod.set("spec", spec.deepCopy());
        }
        // a client that does not know pod-level resources leaves them out
        if (pod.get("spec") instanceof ObjectNode spec && !spec.has("resources")) {
            JsonTreeAccessors.carry((ObjectNode) current.get("spec"), spec, "resources");
        }
        strategy.setDefaults(pod);
        PodLevelResourceDefaults.apply(pod);
        strategy.prepareForUpdate(pod, current);
        ValidationErrors.check(call.type(), call.name(), errors -> {
            errors.addNew(pod, current, strategy::validate);
            PodResizeValidation.validate(pod, current, errors);
        });
        return pod;
    }
}
