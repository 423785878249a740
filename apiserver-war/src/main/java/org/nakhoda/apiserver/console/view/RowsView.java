package org.nakhoda.apiserver.console.view;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.registry.watch.RequestSelectors;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import tools.jackson.databind.node.ObjectNode;

/** {@code rows}: a page of a kind's table. */
final class RowsView implements View {
    /** So many objects of another version are converted at once. */
    private static final int BATCH = 200;

    private final Catalogue catalogue;
    private final ObjectSummaryCache<TableRow> kept;
    private final VirtualResourceRows unstored;

    RowsView(Catalogue catalogue, ObjectSummaryCache<TableRow> kept, VirtualResourceRows unstored) {
        this.catalogue = catalogue;
        this.kept = kept;
        this.unstored = unstored;
    }

    @Override
    public ObjectNode of(ViewParameters asked, AuthorizedStoreView look) {
        RowPaging paging = RowPaging.of(asked);
        FilteredTable sheet = asked.storedKind(catalogue)
                .map(type -> sheet(type, asked, look))
                .orElseGet(() -> unstored.sheet(asked, look));
        return paging.page(sheet, look.now());
    }

    private FilteredTable sheet(ResourceType type, ViewParameters asked, AuthorizedStoreView look) {
        String namespace = asked.segment("namespace");
        look.requireScopes(type.resource(), type.namespaced(), namespace);
        RequestSelectors selection = RequestSelectors.of(asked.request(), type);
        List<Column> columns = type.columns().isEmpty() ? FilteredTable.PLAIN : type.columns();
        List<TableRow> rows = new ArrayList<>();
        List<StoredItem> unknown = new ArrayList<>();
        for (StoredItem item : look.items(type, namespace)) {
            if (selection.everything() || selection.matches(item.stored())) {
                TableRow row = kept.find(type, item.stored());
                if (row == null) {
                    unknown.add(item);
                } else {
                    rows.add(row.with(look.verdict(item, row.verdict())));
                }
            }
        }
        for (int from = 0; from < unknown.size(); from += BATCH) {
            List<StoredItem> batch = unknown.subList(from, Math.min(from + BATCH, unknown.size()));
            List<byte[]> shaped = StoredToServedConverter.readAll(
                    type, batch.stream().map(item -> item.stored().json()).toList());
            for (int i = 0; i < batch.size(); i++) {
                ObjectNode object = (ObjectNode) Json.parseRepeating(shaped.get(i));
                TableRow row = kept.keep(
                        type, batch.get(i).stored(), FilteredTable.row(type.resource(), columns, object, look.now()));
                rows.add(row.with(look.verdict(batch.get(i), row.verdict())));
            }
        }
        return new FilteredTable(FilteredTable.definitions(columns), rows);
    }
}
