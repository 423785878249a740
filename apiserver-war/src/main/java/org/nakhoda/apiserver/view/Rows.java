package org.nakhoda.apiserver.view;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.representation.StoredShape;
import org.nakhoda.apiserver.watch.Selection;
import tools.jackson.databind.node.ObjectNode;

/** {@code rows}: a page of a kind's table. */
final class Rows implements View {
    /** So many objects of another version are converted at once. */
    private static final int BATCH = 200;

    private final Catalogue catalogue;
    private final Kept<Row> kept;
    private final UnstoredRows unstored;

    Rows(Catalogue catalogue, Kept<Row> kept, UnstoredRows unstored) {
        this.catalogue = catalogue;
        this.kept = kept;
        this.unstored = unstored;
    }

    @Override
    public ObjectNode of(Asked asked, Look look) {
        Paging paging = Paging.of(asked);
        Sheet sheet = asked.storedKind(catalogue)
                .map(type -> sheet(type, asked, look))
                .orElseGet(() -> unstored.sheet(asked, look));
        return paging.page(sheet, look.now());
    }

    private Sheet sheet(ResourceType type, Asked asked, Look look) {
        String namespace = asked.segment("namespace");
        look.requireScopes(type.resource(), type.namespaced(), namespace);
        Selection selection = Selection.of(asked.request(), type);
        List<Column> columns = type.columns().isEmpty() ? Sheet.PLAIN : type.columns();
        List<Row> rows = new ArrayList<>();
        List<Item> unknown = new ArrayList<>();
        for (Item item : look.items(type, namespace)) {
            if (selection.everything() || selection.matches(item.stored())) {
                Row row = kept.find(type, item.stored());
                if (row == null) {
                    unknown.add(item);
                } else {
                    rows.add(row.with(look.verdict(item, row.verdict())));
                }
            }
        }
        for (int from = 0; from < unknown.size(); from += BATCH) {
            List<Item> batch = unknown.subList(from, Math.min(from + BATCH, unknown.size()));
            List<byte[]> shaped = StoredShape.readAll(
                    type, batch.stream().map(item -> item.stored().json()).toList());
            for (int i = 0; i < batch.size(); i++) {
                ObjectNode object = (ObjectNode) Json.parseRepeating(shaped.get(i));
                Row row =
                        kept.keep(type, batch.get(i).stored(), Sheet.row(type.resource(), columns, object, look.now()));
                rows.add(row.with(look.verdict(batch.get(i), row.verdict())));
            }
        }
        return new Sheet(Sheet.definitions(columns), rows);
    }
}
