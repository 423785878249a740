package org.nakhoda.apiserver.console.view;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which rows of a {@link FilteredTable} are asked for, and in which order.
 *
 * @param sort a column's name, "Namespace" or "Health"; empty for namespace and name
 */
record RowPaging(List<String> words, Set<HealthState> healths, String sort, boolean descending, int offset, int limit) {
    private static final int USUAL = 100;
    private static final int MOST = 500;
    private static final Comparator<TableRow> BY_NAME = Comparator.comparing(TableRow::namespace, RowPaging::namespaces)
            .thenComparing(TableRow::name, CellOrder::naturally);

    private record Placed(CellOrder place, TableRow row) {}

    static RowPaging of(ViewParameters asked) {
        Set<HealthState> healths = EnumSet.allOf(HealthState.class);
        if (!asked.text("health").isEmpty()) {
            healths.clear();
            for (String word : asked.text("health").split(",", -1)) {
                healths.add(HealthState.named(word)
                        .orElseThrow(() ->
                                asked.invalid("health", "ok, busy, failing, idle or none, or several with commas")));
            }
        }
        String order = asked.text("order");
        if (!List.of("", "asc", "desc").contains(order)) {
            throw asked.invalid("order", "asc or desc");
        }
        return new RowPaging(
                asked.words("q"),
                healths,
                asked.text("sort"),
                order.equals("desc"),
                asked.number("offset", 0, 0, Integer.MAX_VALUE),
                asked.number("limit", USUAL, 0, MOST));
    }

    /** @throws ApiException BAD_REQUEST if there is no such column */
    ObjectNode page(FilteredTable sheet, Instant now) {
        HealthCounts counts = new HealthCounts();
        List<TableRow> matching = new ArrayList<>();
        for (TableRow row : sheet.rows()) {
            if (row.hasAll(words, now)) {
                counts.add(row.verdict().health());
                if (healths.contains(row.verdict().health())) {
                    matching.add(row);
                }
            }
        }
        ObjectNode page = Json.object();
        page.set("columns", sheet.columns());
        page.put("total", sheet.rows().size()).put("matching", matching.size()).put("offset", offset);
        page.set("counts", counts.json());
        ArrayNode rows = page.putArray("rows");
        sorted(matching, sheet.columns(), now).skip(offset).limit(limit).forEach(row -> rows.add(row.json(now)));
        return page;
    }

    /** Rows that are equal in the column stay in the order of their names, so that pages do not overlap. */
    private Stream<TableRow> sorted(List<TableRow> rows, JsonNode columns, Instant now) {
        rows.sort(BY_NAME);
        List<String> names = columns.valueStream()
                .map(column -> JsonTreeAccessors.text(column, "name"))
                .toList();
        int column = IntStream.range(0, names.size())
                .filter(at -> names.get(at).equalsIgnoreCase(sort))
                .findFirst()
                .orElse(-1);
        if (column >= 0) {
            List<CellOrder> places = CellOrder.of(
                    rows.stream().map(row -> row.cells().get(column)).toList(), now);
            return IntStream.range(0, rows.size())
                    .mapToObj(at -> new Placed(places.get(at), rows.get(at)))
                    .sorted(directed(Comparator.comparing(Placed::place)))
                    .map(Placed::row);
        }
        if (sort.equalsIgnoreCase("Health")) {
            return rows.stream()
                    .sorted(directed(Comparator.comparing(row -> row.verdict().health())));
        }
        if (sort.isEmpty() || sort.equalsIgnoreCase("Namespace")) {
            return descending ? rows.stream().sorted(BY_NAME.reversed()) : rows.stream();
        }
        throw ApiException.badRequest("sort: there is no column \"" + sort + "\": must be one of "
                + String.join(", ", names) + ", Namespace, Health");
    }

    private <T> Comparator<T> directed(Comparator<T> ascending) {
        return descending ? ascending.reversed() : ascending;
    }

    private static int namespaces(String one, String other) {
        return one.equals(other) ? 0 : CellOrder.naturally(one, other);
    }
}
