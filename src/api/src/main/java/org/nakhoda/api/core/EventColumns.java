package org.nakhoda.api.core;

import java.time.Instant;
import java.util.Locale;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get events}, read from the core shape. */
public final class EventColumns {
    private EventColumns() {}

    public static Column[] columns() {
        return new Column[] {
            ColumnFactories.timed("Last Seen", "Time since the event was last seen", EventColumns::lastSeen),
            ColumnFactories.text("Type", "Normal or Warning", e -> JsonTreeAccessors.text(e, "type")),
            ColumnFactories.text("Reason", "Short reason for the event", e -> JsonTreeAccessors.text(e, "reason")),
            ColumnFactories.text("Object", "The involved object", EventColumns::object),
            ColumnFactories.wide(
                    "Subobject",
                    "The involved part of the object",
                    e -> JsonTreeAccessors.text(e.path("involvedObject"), "fieldPath")),
            ColumnFactories.wide("Source", "The reporting component", EventColumns::source),
            ColumnFactories.text("Message", "Description of the event", e -> JsonTreeAccessors.text(e, "message")
                    .strip()),
            new Column(
                    "First Seen",
                    "string",
                    "",
                    "Time since the event was first seen",
                    1,
                    (event, now) -> ColumnFactories.node(firstSeen(event, now))),
            ColumnFactories.wide("Count", "Number of occurrences", e -> Long.toString(count(e))),
            new Column(
                    "Name",
                    "string",
                    "name",
                    "Name of the event",
                    1,
                    (event, now) -> ColumnFactories.node(ColumnFactories.name(event)))
        };
    }

    private static long count(ObjectNode event) {
        long series = JsonTreeAccessors.number(event.path("series"), "count", 0);
        return series > 0 ? series : Math.max(1, JsonTreeAccessors.number(event, "count", 1));
    }

    private static String lastSeen(ObjectNode event, Instant now) {
        String series = JsonTreeAccessors.text(event.path("series"), "lastObservedTime");
        String last = series.isEmpty() ? JsonTreeAccessors.text(event, "lastTimestamp") : series;
        return last.isEmpty() ? firstSeen(event, now) : ColumnFactories.age(last, now);
    }

    private static String firstSeen(ObjectNode event, Instant now) {
        String first = JsonTreeAccessors.text(event, "firstTimestamp");
        return ColumnFactories.age(first.isEmpty() ? JsonTreeAccessors.text(event, "eventTime") : first, now);
    }

    private static String object(ObjectNode event) {
        JsonNode object = event.path("involvedObject");
        String kind = JsonTreeAccessors.text(object, "kind").toLowerCase(Locale.ROOT);
        String name = JsonTreeAccessors.text(object, "name");
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String source(ObjectNode event) {
        JsonNode source = event.path("source");
        String component = JsonTreeAccessors.text(source, "component");
        if (component.isEmpty()) {
            component = JsonTreeAccessors.text(event, "reportingComponent");
        }
        String host = JsonTreeAccessors.text(source, "host");
        if (host.isEmpty()) {
            host = JsonTreeAccessors.text(event, "reportingInstance");
        }
        return host.isEmpty() ? component : component + ", " + host;
    }
}
