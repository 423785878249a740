package org.nakhoda.it.comparison;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Yaml;
import tools.jackson.databind.JsonNode;

/** Why some answers are others on purpose, from {@code reasons.yaml}. */
final class KnownDifferences {
    /** @param where found in what {@link #text} makes of a difference */
    private record Reason(Pattern where, String why, Queue<String> matches) {}

    private final List<Reason> reasons = new ArrayList<>();

    /** Every difference counts. */
    static KnownDifferences none() {
        return new KnownDifferences();
    }

    static KnownDifferences stated() {
        try (InputStream in = KnownDifferences.class.getResourceAsStream("reasons.yaml")) {
            KnownDifferences stated = new KnownDifferences();
            for (JsonNode reason : Yaml.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8))) {
                for (JsonNode where : reason.path("where")) {
                    stated.reasons.add(new Reason(
                            Pattern.compile(where.stringValue()),
                            reason.path("why").stringValue(),
                            new ConcurrentLinkedQueue<>()));
                }
            }
            return stated;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether there is a reason for it. */
    boolean explain(Difference difference) {
        String text = text(difference);
        for (Reason reason : reasons) {
            if (reason.where().matcher(text).find()) {
                reason.matches().add(text);
                return true;
            }
        }
        return false;
    }

    private static String text(Difference difference) {
        return difference.question().key() + " || " + difference.place() + " " + difference.what();
    }

    void print(PrintStream out) {
        String last = "";
        for (Reason reason : reasons) {
            if (!reason.matches().isEmpty()) {
                out.printf("%5d × %s%n", reason.matches().size(), reason.why().equals(last) ? "〃" : reason.why());
                last = reason.why();
                if (Boolean.getBoolean("nakhoda.explained")) {
                    reason.matches().forEach(match -> out.println("          " + match));
                }
            }
        }
    }
}
