package org.nakhoda.apiserver.registry;

import org.nakhoda.api.catalogue.Strategy;
import org.nakhoda.api.core.PodResizeValidation;
import org.nakhoda.api.patch.Patch;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiResponse;
import tools.jackson.databind.node.ObjectNode;

/** {@code pods/resize}: takes what containers ask for, and nothing else, from the body. */
final class PodResizeHandler {
    private final GetHandler get;
    private final UpdateOperation update;

    PodResizeHandler(GetHandler get, UpdateOperation update) {
        this.get = get;
        this.update = update;
    }

    ApiResponse handle(RequestContext call) {
        return switch (call.target().verb()) {
            case "get" -> get.handle(call);
            case "update" -> {
                ObjectNode body = RequestBodyDecoder.object(call);
                yield written(call, current -> body);
            }
            case "patch" -> {
                Patch patch = PatchHandler.read(call, call.type());
                yield written(call, current -> PatchHandler.apply(call, patch, current, call.type()));
            }
            default -> throw ApiErrors.methodNotAllowed();
        };
    }

    private ApiResponse written(RequestContext call, UpdateOperation.Change wanted) {
        return ObjectResponses.object(
                call, 200, update.updateFields(call, wanted, (current, sent) -> with(call, current, sent)));
    }

    private static ObjectNode with(RequestContext call, ObjectNode current, ObjectNode wanted) {
        Strategy strategy = call.type().strategy();
        ObjectNode pod = current.deepCopy();
        ServerSetMetadata.takePrecondition(call, pod, wanted, current);
        if (wanted.get("spec") instanceof ObjectNode spec) {
            pod.set("spec", spec.deepCopy());
        }
        strategy.setDefaults(pod);
        strategy.prepareForUpdate(pod, current);
        ValidationErrors.check(call.type(), call.name(), errors -> {
            errors.addNew(pod, current, strategy::validate);
            PodResizeValidation.validate(pod, current, errors);
        });
        return pod;
    }
}
