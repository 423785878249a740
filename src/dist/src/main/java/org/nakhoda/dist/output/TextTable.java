package org.nakhoda.dist.output;

import java.util.Arrays;
import java.util.List;
import org.nakhoda.api.text.ControlCharacterSanitizer;

/** Rows in aligned columns, with control characters escaped. */
public final class TextTable {
    private TextTable() {}

    public static String of(List<List<String>> cells) {
        List<List<String>> rows = cells.stream()
                .map(row -> row.stream().map(ControlCharacterSanitizer::line).toList())
                .toList();
        int[] widths = new int[rows.get(0).size()];
        rows.forEach(
                row -> Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length())));
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + 2));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
