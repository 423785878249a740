package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.node.ObjectNode;

/** What is special about events in the older shape: they live where their object does. */
final class EventStrategy extends ObjectStrategy {
    EventStrategy() {
        super(Scope.NAMESPACED, Shape.PLAIN, NameValidation::pathSegment);
    }

    /** Whoever writes events in the older shape was never asked for more than its place. */
    @Override
    public void validateCreate(ObjectNode event, FieldErrors errors) {}

    @Override
    public boolean mayOwn() {
        return false;
    }

    /** What the older shape always shows. */
    @Override
    public void setDefaults(ObjectNode event) {
        JsonTreeAccessors.child(event, "source");
        JsonTreeAccessors.defaultText(event, "reportingComponent", "");
        JsonTreeAccessors.defaultText(event, "reportingInstance", "");
    }

    @Override
    public void validate(ObjectNode event, FieldErrors errors) {
        super.validate(event, errors);
        String namespace = JsonTreeAccessors.text(event, "metadata", "namespace");
        String involved = JsonTreeAccessors.text(event, "involvedObject", "namespace");
        if (involved.isEmpty()
                ? !namespace.equals("default") && !clusterWide(event, namespace)
                : !involved.equals(namespace)) {
            errors.invalid("involvedObject.namespace", involved, "does not match event.namespace");
        }
    }

    /** Events about objects without a namespace also come from agents that write into kube-system. */
    private static boolean clusterWide(ObjectNode event, String namespace) {
        return namespace.equals("kube-system")
                || JsonTreeAccessors.text(event, "involvedObject", "kind").isEmpty();
    }
}
