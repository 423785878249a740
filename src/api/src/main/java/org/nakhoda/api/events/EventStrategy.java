package org.nakhoda.api.events;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about events in the newer shape: who reports what must be said, and only a series of them changes. */
final class EventStrategy extends ObjectStrategy {
    private static final int SHORT = 128;
    private static final int LONG = 1024;
    private static final List<String> MUTABLE = List.of("series", "metadata", "kind", "apiVersion");

    EventStrategy() {
        super(Shape.PLAIN);
    }

    @Override
    public boolean mayOwn() {
        return false;
    }

    /** The older shape always shows a source, so that a new event has one in both. */
    @Override
    public void prepareForCreate(ObjectNode event, Instant now) {
        super.prepareForCreate(event, now);
        JsonTreeAccessors.child(event, "deprecatedSource");
    }

    @Override
    public void validate(ObjectNode event, FieldErrors errors) {
        super.validate(event, errors);
        String namespace = JsonTreeAccessors.text(event, "metadata", "namespace");
        String regarding = JsonTreeAccessors.text(event, "regarding", "namespace");
        boolean old = !event.has("eventTime");
        boolean common = List.of("default", "kube-system").contains(namespace);
        if (regarding.isEmpty() ? !common : old && !regarding.equals(namespace)) {
            errors.invalid("regarding.namespace", regarding, "does not match event.namespace");
        }
        if (old) {
            // an event of the older shape, read and written back
            return;
        }
        String controller = JsonTreeAccessors.text(event, "reportingController");
        if (controller.isEmpty()) {
            errors.required("reportingController", "");
        } else if (NameValidation.qualified(controller) != null) {
            errors.invalid("reportingController", controller, NameValidation.qualified(controller));
        }
        limited(event, "reportingInstance", true, SHORT, errors);
        limited(event, "action", true, SHORT, errors);
        limited(event, "reason", true, SHORT, errors);
        limited(event, "note", false, LONG, errors);
        String type = JsonTreeAccessors.text(event, "type");
        if (!type.equals("Normal") && !type.equals("Warning")) {
            errors.invalid("type", type, "has invalid value: " + type);
        }
        JsonNode series = event.path("series");
        if (series.isObject() && JsonTreeAccessors.number(series, "count", 0) < 2) {
            errors.invalid("series.count", series.path("count"), "should be at least 2");
        }
        if (series.isObject() && !series.has("lastObservedTime")) {
            errors.required("series.lastObservedTime", "");
        }
    }

    @Override
    public void validateCreate(ObjectNode event, FieldErrors errors) {
        super.validateCreate(event, errors);
        ValueValidation.required(event, "eventTime", FieldPath.ROOT, errors);
    }

    private static void limited(ObjectNode event, String field, boolean required, int most, FieldErrors errors) {
        String text = JsonTreeAccessors.text(event, field);
        if (text.isEmpty() && required) {
            errors.required(field, "");
        } else if (text.length() > most) {
            errors.invalid(field, text, "can have at most " + most + " characters");
        }
    }

    @Override
    public void validateUpdate(ObjectNode event, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(event, old, errors);
        Set<String> fields = new HashSet<>(event.propertyNames());
        fields.addAll(old.propertyNames());
        fields.stream()
                .filter(field -> !MUTABLE.contains(field))
                .sorted()
                .forEach(field -> ValueValidation.immutable(event, old, field, FieldPath.ROOT, errors));
    }
}
