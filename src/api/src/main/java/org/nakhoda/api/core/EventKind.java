package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** Something that happened to an object. */
public final class EventKind {
    private EventKind() {}

    public static ResourceType declare() {
        return ResourceType.of("", "v1", "Event")
                .plural("events")
                .shortNames("ev")
                .createdByUpdate()
                .schema(BuiltinSchemas.of("io.k8s.api.core.v1.Event"))
                .strategy(new EventStrategy())
                .columns(EventColumns.columns())
                .selectable("involvedObject.kind", o -> JsonTreeAccessors.text(o.path("involvedObject"), "kind"))
                .selectable(
                        "involvedObject.namespace", o -> JsonTreeAccessors.text(o.path("involvedObject"), "namespace"))
                .selectable("involvedObject.name", o -> JsonTreeAccessors.text(o.path("involvedObject"), "name"))
                .selectable("involvedObject.uid", o -> JsonTreeAccessors.text(o.path("involvedObject"), "uid"))
                .selectable(
                        "involvedObject.apiVersion",
                        o -> JsonTreeAccessors.text(o.path("involvedObject"), "apiVersion"))
                .selectable(
                        "involvedObject.resourceVersion",
                        o -> JsonTreeAccessors.text(o.path("involvedObject"), "resourceVersion"))
                .selectable(
                        "involvedObject.fieldPath", o -> JsonTreeAccessors.text(o.path("involvedObject"), "fieldPath"))
                .selectable("reason", o -> JsonTreeAccessors.text(o, "reason"))
                .selectable("type", o -> JsonTreeAccessors.text(o, "type"))
                .selectable("reportingComponent", o -> JsonTreeAccessors.text(o, "reportingComponent"))
                .selectable("source", EventKind::source)
                .build();
    }

    private static String source(ObjectNode event) {
        String component = JsonTreeAccessors.text(event.path("source"), "component");
        return component.isEmpty() ? JsonTreeAccessors.text(event, "reportingComponent") : component;
    }
}
