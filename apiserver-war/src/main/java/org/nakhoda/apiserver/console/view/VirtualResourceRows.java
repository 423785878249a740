package org.nakhoda.apiserver.console.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiResponse;
import tools.jackson.databind.JsonNode;

/** The rows of kinds that the store does not have: masters, metrics, and what other servers serve. Nothing of them is kept. */
final class VirtualResourceRows {
    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

    private final Catalogue catalogue;
    private final SubrequestClient errands;

    VirtualResourceRows(Catalogue catalogue, SubrequestClient errands) {
        this.catalogue = catalogue;
        this.errands = errands;
    }

    FilteredTable sheet(ViewParameters asked, AuthorizedStoreView look) {
        GroupResource resource = asked.resource();
        List<String> version = resource.group().isEmpty()
                ? List.of("api", asked.version())
                : List.of("apis", resource.group(), asked.version());
        Map<String, List<String>> query = new HashMap<>(Map.of("includeObject", List.of("Object")));
        for (String selector : List.of("labelSelector", "fieldSelector")) {
            asked.request().parameter(selector).ifPresent(value -> query.put(selector, List.of(value)));
        }
        JsonNode columns = FilteredTable.definitions(FilteredTable.PLAIN);
        List<TableRow> rows = new ArrayList<>();
        for (String scope : look.requireScopes(resource, isNamespaced(asked, version), asked.segment("namespace"))) {
            List<String> path = new ArrayList<>(version);
            if (!scope.isEmpty()) {
                path.addAll(List.of("namespaces", scope));
            }
            path.add(resource.resource());
            JsonNode list = errands.get(asked.request(), path, query, TABLE);
            if (list.path("columnDefinitions").isArray()) {
                columns = list.get("columnDefinitions");
                for (JsonNode row : list.path("rows")) {
                    rows.add(row(resource, row, columns.size()));
                }
            } else {
                JsonTreeAccessors.objects(list, "items")
                        .forEach(item -> rows.add(FilteredTable.row(resource, FilteredTable.PLAIN, item, look.now())));
            }
        }
        int width = columns.size();
        rows.removeIf(row -> row.cells().size() != width); // the server has changed its mind between two namespaces
        return new FilteredTable(columns, rows);
    }

    /** @throws ApiException NOT_FOUND if nobody serves such a list */
    private boolean isNamespaced(ViewParameters asked, List<String> version) {
        GroupResource resource = asked.resource();
        return catalogue
                .byResource(resource.group(), asked.version(), resource.resource())
                .map(ResourceType::namespaced)
                .or(() -> discovered(asked, version)
                        .valueStream()
                        .filter(served -> JsonTreeAccessors.text(served, "name").equals(resource.resource()))
                        .map(served -> JsonTreeAccessors.flag(served, "namespaced"))
                        .findFirst())
                .orElseThrow(() -> ApiException.of(
                        Reason.NOT_FOUND,
                        "there is no resource " + resource + " in version " + asked.version()
                                + "; `kubectl api-resources` lists the available ones"));
    }

    private JsonNode discovered(ViewParameters asked, List<String> version) {
        try {
            return errands.get(asked.request(), version, Map.of(), ApiResponse.JSON)
                    .path("resources");
        } catch (ApiException e) {
            if (e.code() == 404) {
                return Json.array();
            }
            throw e;
        }
    }

    private static TableRow row(GroupResource resource, JsonNode row, int width) {
        JsonNode object = row.path("object");
        List<TableCell> cells = IntStream.range(0, width)
                .mapToObj(at -> TableCell.fixed(row.path("cells").path(at)))
                .toList();
        return TableRow.of(object, HealthEvaluator.of(resource, object), cells);
    }
}
