package org.nakhoda.apiserver.registry.history;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.nakhoda.api.text.ControlCharacterSanitizer;
import org.nakhoda.db.store.StoreEvent;
import tools.jackson.databind.JsonNode;

/** Formats history responses for a terminal. What they quote was written by others, and can neither break a line nor steer the terminal. */
final class HistoryTextFormat {
    private static final List<String> HEADINGS = List.of("TIME", "REVISION", "OBJECT", "WHAT", "BY", "DETAILS");

    private HistoryTextFormat() {}

    /** @param withNamespaces whether the items may be of several */
    static String changes(JsonNode answer, boolean withNamespaces) {
        List<List<String>> rows = new ArrayList<>();
        answer.path("items").forEach(item -> rows.add(row(item, withNamespaces)));
        String next = text(answer, "continue");
        StringBuilder text = new StringBuilder();
        if (!rows.isEmpty()) {
            rows.add(0, HEADINGS);
            table(rows, text);
        } else if (next.isEmpty()) {
            text.append("No changes. The history starts at ")
                    .append(seconds(text(answer, "oldest")))
                    .append(".\n");
        }
        return next.isEmpty() ? text.toString() : text + "There are more changes before revision " + next + ".\n";
    }

    private static List<String> row(JsonNode item, boolean withNamespaces) {
        JsonNode object = item.path("object");
        String namespace =
                withNamespaces && !text(object, "namespace").isEmpty() ? text(object, "namespace") + "/" : "";
        List<String> fields = new ArrayList<>();
        item.path("fields").forEach(field -> fields.add(ControlCharacterSanitizer.line(field.asString())));
        return List.of(
                seconds(text(item, "time")),
                text(item, "revision"),
                namespace + text(object, "kind").toLowerCase(Locale.ROOT) + "/" + text(object, "name"),
                word(item),
                author(item),
                text(item, "note").isEmpty() ? String.join(", ", fields) : text(item, "note"));
    }

    private static String word(JsonNode item) {
        if (!text(item, "what").equals(ChangeType.OBJECT.word())) {
            return item.path("warning").asBoolean(false) ? "warning" : text(item, "what");
        }
        return switch (StoreEvent.Type.valueOf(text(item, "type"))) {
            case ADDED -> "created";
            case MODIFIED -> "changed";
            case DELETED -> "deleted";
        };
    }

    private static void table(List<List<String>> rows, StringBuilder text) {
        int[] widths = new int[HEADINGS.size() - 1];
        for (List<String> row : rows) {
            Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length()));
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + 2));
            }
            text.append(line.append(row.get(widths.length)).toString().stripTrailing())
                    .append('\n');
        }
    }

    static String difference(JsonNode answer) {
        StringBuilder text =
                new StringBuilder("--- " + state(answer.path("from")) + "\n+++ " + state(answer.path("to")) + "\n");
        for (JsonNode change : answer.path("changes")) {
            value('-', change, "before", text);
            value('+', change, "after", text);
        }
        return text.toString();
    }

    private static void value(char sign, JsonNode change, String side, StringBuilder text) {
        if (!change.path(side).isNull()) {
            text.append(sign)
                    .append(' ')
                    .append(text(change, "path"))
                    .append(": ")
                    .append(ControlCharacterSanitizer.line(change.path(side).toString()))
                    .append('\n');
        }
    }

    private static String state(JsonNode state) {
        String written =
                text(state, "time").isEmpty() ? "" : ", " + seconds(text(state, "time")) + ", " + author(state);
        return "revision " + text(state, "revision") + written
                + (state.path("exists").asBoolean(true) ? "" : ": no such object");
    }

    private static String author(JsonNode write) {
        String user = text(write, "user").isEmpty() ? "<unknown>" : text(write, "user");
        return text(write, "manager").isEmpty() ? user : user + " (" + text(write, "manager") + ")";
    }

    private static String seconds(String time) {
        return time.isEmpty()
                ? "the next write"
                : Instant.parse(time).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String text(JsonNode node, String field) {
        return ControlCharacterSanitizer.line(node.path(field).asString(""));
    }
}
