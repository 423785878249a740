package org.nakhoda.apiserver.registry;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.core.PodUpdateValidation;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.MetadataValidation;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.ObjectKind;
import org.nakhoda.apiserver.registry.UpdateOperation.Part;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code pods/binding}, or {@code bindings}: the scheduler's decision. Gives a pod its node, once. */
final class PodBindingHandler {
    private static final FieldPath METADATA = FieldPath.of("metadata");

    private final Catalogue catalogue;
    private final UpdateOperation update;
    private final AdmissionChain admission;
    private final Clock clock;

    PodBindingHandler(Catalogue catalogue, UpdateOperation update, AdmissionChain admission, Clock clock) {
        this.catalogue = catalogue;
        this.update = update;
        this.admission = admission;
        this.clock = clock;
    }

    /** {@code pods/NAME/binding}. */
    ApiResponse handle(RequestContext call) {
        ObjectNode binding = RequestBodyDecoder.object(call, type("Binding"));
        String name = ServerSetMetadata.text(binding, "name");
        if (!name.equals(call.name())) {
            throw ApiException.badRequest("name in URL does not match name in Binding object");
        }
        return bind(call, call, binding);
    }

    /** {@code bindings}: the binding's own name is the pod's. */
    ApiResponse create(RequestContext call) {
        ObjectNode binding = RequestBodyDecoder.object(call);
        RequestInfo target = call.target();
        String name = ServerSetMetadata.text(binding, "name");
        if (name.isEmpty()) {
            throw ApiException.badRequest("name is required: it is the name of the pod to be bound");
        }
        RequestInfo pod = new RequestInfo(
                target.verb(),
                target.group(),
                target.version(),
                "pods",
                "binding",
                target.namespace(),
                name,
                target.rest());
        return bind(
                call.about(call.type(), target.object(target.namespace(), name)),
                call.about(type("Pod"), pod),
                binding);
    }

    private ResourceType type(String kind) {
        return catalogue
                .byKind("", "v1", kind)
                .orElseThrow(() -> new IllegalStateException("the catalogue has no v1 " + kind));
    }

    /** @param sent the resource that the client named, which is what admission sees */
    private ApiResponse bind(RequestContext sent, RequestContext call, ObjectNode binding) {
        ServerSetMetadata.requireOwnNamespace(binding, call);
        AdmissionRequest asked =
                AdmissionChain.request(Operation.CREATE, sent, ObjectKind.of(type("Binding")), binding, null);
        admission.mutate(asked);
        String node = binding.path("target").path("name").asString("");
        String targetKind = binding.path("target").path("kind").asString("");
        ValidationErrors.check(type("Binding"), call.name(), errors -> {
            if (node.isEmpty()) {
                errors.required("target.name", "");
            }
            if (!targetKind.isEmpty() && !targetKind.equals("Node")) {
                errors.notSupported("target.kind", binding.path("target").path("kind"), List.of("Node"));
            }
            JsonNode metadata = binding.path("metadata");
            MetadataValidation.labels(metadata.path("labels"), METADATA.child("labels"), errors);
            MetadataValidation.annotations(metadata.path("annotations"), METADATA.child("annotations"), errors);
        });
        admission.validate(asked);
        update.update(call, Part.SERVER, current -> bind(call, current, binding, node), AdmissionInvoker.NONE);
        return ObjectResponses.success(call, 201, "");
    }

    private ObjectNode bind(RequestContext call, ObjectNode current, ObjectNode binding, String node) {
        ObjectNode pod = current.deepCopy();
        ObjectNode metadata = ServerSetMetadata.of(pod);
        String uid = ServerSetMetadata.text(binding, "uid");
        if (!uid.isEmpty() && !uid.equals(metadata.path("uid").asString(""))) {
            throw conflict(call, "the pod's UID is " + metadata.path("uid").asString("") + ", not " + uid);
        }
        String version = ServerSetMetadata.text(binding, "resourceVersion");
        if (!version.isEmpty() && !version.equals(ServerSetMetadata.text(pod, "resourceVersion"))) {
            throw conflict(
                    call,
                    "the pod's resourceVersion is " + ServerSetMetadata.text(pod, "resourceVersion") + ", not "
                            + version);
        }
        if (metadata.hasNonNull("deletionTimestamp")) {
            throw conflict(call, "pod " + call.name() + " is being deleted, cannot be assigned to a host");
        }
        String assigned = pod.path("spec").path("nodeName").asString("");
        if (!assigned.isEmpty()) {
            throw conflict(call, "pod " + call.name() + " is already assigned to node \"" + assigned + "\"");
        }
        if (!pod.path("spec").path("schedulingGates").isEmpty()) {
            throw conflict(call, "pod " + call.name() + " has non-empty .spec.schedulingGates");
        }
        metadata.remove("resourceVersion");
        for (String given : List.of("annotations", "labels")) {
            for (Map.Entry<String, JsonNode> entry :
                    binding.path("metadata").path(given).properties()) {
                metadata.withObject("/" + given).set(entry.getKey(), entry.getValue());
            }
        }
        ((ObjectNode) pod.path("spec")).put("nodeName", node);
        scheduled(pod);
        if (!binding.path("metadata").path("annotations").isEmpty()) {
            ValidationErrors.check(type("Binding"), call.name(), errors -> {
                PodUpdateValidation.annotationsOfSubresource(pod, current, errors);
                errors.addNew(
                        pod,
                        current,
                        (one, found) -> MetadataValidation.annotations(
                                one.path("metadata").path("annotations"), METADATA.child("annotations"), found));
            });
        }
        return pod;
    }

    private void scheduled(ObjectNode pod) {
        ObjectNode status = pod.withObject("/status");
        status.remove("nominatedNodeName");
        ArrayNode conditions = status.withArray("/conditions");
        for (int i = 0; i < conditions.size(); i++) {
            if (conditions.get(i).path("type").asString("").equals("PodScheduled")) {
                conditions.remove(i);
                break;
            }
        }
        conditions
                .addObject()
                .put("type", "PodScheduled")
                .put("status", "True")
                .put("lastTransitionTime", ServerSetMetadata.seconds(clock.instant()));
    }

    private static ApiException conflict(RequestContext call, String why) {
        return ApiException.conflict(call.resource(), call.name(), why);
    }
}
