package org.nakhoda.apiserver.console.view;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One state of an object as a row of its kind's table.
 *
 * @param text all in which words are looked for but ages, in lower case
 */
record TableRow(
        String namespace,
        String name,
        String uid,
        String created,
        HealthStatus verdict,
        List<TableCell> cells,
        String text) {

    static TableRow of(JsonNode object, HealthStatus verdict, List<TableCell> cells) {
        JsonNode metadata = object.path("metadata");
        String namespace = JsonTreeAccessors.text(metadata, "namespace");
        String name = JsonTreeAccessors.text(metadata, "name");
        StringBuilder text = new StringBuilder(namespace).append('/').append(name);
        for (TableCell cell : cells) {
            String shown = JsonTreeAccessors.scalar(cell.value());
            if (!shown.equals(name)) {
                text.append(' ').append(shown);
            }
        }
        metadata.path("labels").properties().forEach(label -> text.append(' ')
                .append(label.getKey())
                .append('=')
                .append(JsonTreeAccessors.scalar(label.getValue())));
        return new TableRow(
                namespace,
                name,
                JsonTreeAccessors.text(metadata, "uid"),
                JsonTreeAccessors.text(metadata, "creationTimestamp"),
                verdict,
                cells,
                text.toString().toLowerCase(Locale.ROOT));
    }

    TableRow with(HealthStatus other) {
        return other.equals(verdict) ? this : new TableRow(namespace, name, uid, created, other, cells, text);
    }

    /** @param words in lower case */
    boolean hasAll(List<String> words, Instant now) {
        for (String word : words) {
            if (!text.contains(word) && !hasInAnAge(word, now)) {
                return false;
            }
        }
        return true;
    }

    private boolean hasInAnAge(String word, Instant now) {
        for (TableCell cell : cells) {
            if (cell.since() != null && cell.at(now).asString().contains(word)) {
                return true;
            }
        }
        return false;
    }

    ObjectNode json(Instant now) {
        ObjectNode row = Json.object()
                .put("namespace", namespace)
                .put("name", name)
                .put("uid", uid)
                .put("created", created);
        ArrayNode shown = verdict.into(row).put("message", verdict.message()).putArray("cells");
        cells.forEach(cell -> shown.add(cell.at(now)));
        return row;
    }

    /** About how many bytes it takes. */
    int weight() {
        return 700 + 95 * cells.size() + 2 * text.length() + verdict.message().length();
    }
}
