package org.nakhoda.api.core;

import java.time.Instant;
import java.util.Locale;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.JsonTree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get events}, read from the core shape. */
public final class EventColumns {
    private EventColumns() {}

    public static Column[] columns() {
        return new Column[] {
            Columns.timed("Last Seen", "Time since the event was last seen", EventColumns::lastSeen),
            Columns.text("Type", "Normal or Warning", e -> JsonTree.text(e, "type")),
            Columns.text("Reason", "Short reason for the event", e -> JsonTree.text(e, "reason")),
            Columns.text("Object", "The involved object", EventColumns::object),
            Columns.wide(
                    "Subobject",
                    "The involved part of the object",
                    e -> JsonTree.text(e.path("involvedObject"), "fieldPath")),
            Columns.wide("Source", "The reporting component", EventColumns::source),
            Columns.text("Message", "Description of the event", e -> JsonTree.text(e, "message")
                    .strip()),
            new Column(
                    "First Seen",
                    "string",
                    "",
                    "Time since the event was first seen",
                    1,
                    (event, now) -> Columns.node(firstSeen(event, now))),
            Columns.wide("Count", "Number of occurrences", e -> Long.toString(count(e))),
            new Column(
                    "Name", "string", "name", "Name of the event", 1, (event, now) -> Columns.node(Columns.name(event)))
        };
    }

    private static long count(ObjectNode event) {
        long series = JsonTree.number(event.path("series"), "count", 0);
        return series > 0 ? series : Math.max(1, JsonTree.number(event, "count", 1));
    }

    private static String lastSeen(ObjectNode event, Instant now) {
        String series = JsonTree.text(event.path("series"), "lastObservedTime");
        String last = series.isEmpty() ? JsonTree.text(event, "lastTimestamp") : series;
        return last.isEmpty() ? firstSeen(event, now) : Columns.age(last, now);
    }

    private static String firstSeen(ObjectNode event, Instant now) {
        String first = JsonTree.text(event, "firstTimestamp");
        return Columns.age(first.isEmpty() ? JsonTree.text(event, "eventTime") : first, now);
    }

    private static String object(ObjectNode event) {
        JsonNode object = event.path("involvedObject");
        String kind = JsonTree.text(object, "kind").toLowerCase(Locale.ROOT);
        String name = JsonTree.text(object, "name");
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String source(ObjectNode event) {
        JsonNode source = event.path("source");
        String component = JsonTree.text(source, "component");
        if (component.isEmpty()) {
            component = JsonTree.text(event, "reportingComponent");
        }
        String host = JsonTree.text(source, "host");
        if (host.isEmpty()) {
            host = JsonTree.text(event, "reportingInstance");
        }
        return host.isEmpty() ? component : component + ", " + host;
    }
}
