package org.nakhoda.api.storage;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about attachments: they never change but for their status. */
final class VolumeAttachmentStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");

    VolumeAttachmentStrategy() {
        super(Scope.CLUSTER, Shape.STATUS, NameValidation::subdomain);
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void validate(ObjectNode attachment, FieldErrors errors) {
        super.validate(attachment, errors);
        JsonNode spec = attachment.path("spec");
        DriverNames.required(spec, "attacher", SPEC, errors);
        String node = JsonTreeAccessors.text(spec, "nodeName");
        String fault = NameValidation.subdomain(node);
        if (fault != null) {
            errors.invalid(SPEC.child("nodeName"), node, fault);
        }
        JsonNode source = spec.path("source");
        boolean inline = source.path("inlineVolumeSpec").isObject();
        boolean named = source.has("persistentVolumeName");
        if (!inline && !named) {
            errors.required(
                    SPEC.child("source"), "must specify exactly one of inlineVolumeSpec and persistentVolumeName");
        } else if (inline && named) {
            errors.forbidden(
                    SPEC.child("source"), "must specify exactly one of inlineVolumeSpec and persistentVolumeName");
        } else if (named) {
            fault = NameValidation.subdomain(JsonTreeAccessors.text(source, "persistentVolumeName"));
            if (fault != null) {
                errors.invalid(
                        SPEC.child("source", "persistentVolumeName"), source.path("persistentVolumeName"), fault);
            }
        }
    }

    @Override
    public void validateUpdate(ObjectNode attachment, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(attachment, old, errors);
        ValueValidation.immutable(attachment, old, "spec", FieldPath.ROOT, errors);
    }

    @Override
    protected ObjectNode firstStatus() {
        return Json.object().put("attached", false);
    }
}
