package org.nakhoda.apiserver.console.view;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * All rows of a kind that a caller may see and has selected.
 *
 * @param columns as a Table's {@code columnDefinitions}
 */
record FilteredTable(JsonNode columns, List<TableRow> rows) {
    /** Of a kind that declares none. */
    static final List<Column> PLAIN = List.of(ColumnFactories.NAME, ColumnFactories.AGE);

    static ArrayNode definitions(List<Column> columns) {
        ArrayNode definitions = Json.array();
        columns.forEach(column -> definitions
                .addObject()
                .put("name", column.name())
                .put("type", column.type())
                .put("format", Objects.toString(column.format(), ""))
                .put("description", Objects.toString(column.description(), ""))
                .put("priority", column.priority()));
        return definitions;
    }

    static TableRow row(GroupResource resource, List<Column> columns, ObjectNode object, Instant now) {
        List<TableCell> cells = columns.stream()
                .map(column -> TableCell.of(column, object, now))
                .toList();
        return TableRow.of(object, HealthEvaluator.of(resource, object), cells);
    }
}
