package org.nakhoda.dist.why;

import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.text.ControlCharacterSanitizer;
import tools.jackson.databind.JsonNode;

/** The status of a WhatIf in sentences. */
final class WhatIfText {
    private static final List<String> FATES = List.of("moves", "starts", "waits", "evicted");
    private static final List<String> WORDS = List.of("move", "start", "wait", "be evicted");

    private WhatIfText() {}

    static String of(JsonNode status) {
        StringJoiner summary = new StringJoiner(", ", "", ". Nothing was changed.\n");
        long all = 0;
        for (int i = 0; i < FATES.size(); i++) {
            long count = JsonTreeAccessors.number(status, FATES.get(i), 0);
            if (count > 0) {
                summary.add(count + (all > 0 ? "" : count == 1 ? " pod" : " pods") + " would " + WORDS.get(i));
            }
            all += count;
        }
        if (all == 0) {
            summary.add("No pod would move, start, wait or be evicted");
        }
        StringBuilder text = new StringBuilder(summary.toString());
        for (JsonNode pod : status.path("pods")) {
            String from = JsonTreeAccessors.text(pod, "from");
            String to = JsonTreeAccessors.text(pod, "to");
            String message = ControlCharacterSanitizer.line(JsonTreeAccessors.text(pod, "message"));
            text.append(String.format(
                            Locale.ROOT,
                            "  %-8s%s/%s",
                            JsonTreeAccessors.text(pod, "fate"),
                            JsonTreeAccessors.text(pod, "namespace"),
                            JsonTreeAccessors.text(pod, "name")))
                    .append(from.isEmpty() ? "" : " from " + from)
                    .append(to.isEmpty() ? "" : (from.isEmpty() ? " on " : " to ") + to)
                    .append(message.isEmpty() ? "" : ": " + message)
                    .append('\n');
        }
        long unlisted = all - status.path("pods").size();
        return text + (unlisted > 0 ? "  and " + unlisted + " more\n" : "");
    }
}
