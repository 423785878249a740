package org.nakhoda.it.comparison;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What Kubernetes answers, kept in {@code answers.txt}: a line for each question with the answer's code and facts. Most answers
 * are nearly the same as the first of their kind and topic, so that only what is another fact is written.
 */
final class Recording implements ComparedServer {
    private record Line(String key, NormalizedResponse answer) {}

    private final Map<String, Line> lines = new TreeMap<>();

    static Recording stored() {
        Recording recording = new Recording();
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(Recording.class.getResourceAsStream("answers.txt")), StandardCharsets.UTF_8))) {
            Map<String, NormalizedResponse> firsts = new HashMap<>();
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                int tab = line.indexOf('\t');
                String key = line.substring(0, tab);
                JsonNode told = Json.parse(line.substring(tab + 1));
                NormalizedResponse first =
                        firsts.get(family(key, told.path("code").asInt()));
                SortedMap<String, String> facts =
                        first == null || told.has("whole") ? new TreeMap<>() : new TreeMap<>(first.facts());
                told.path("facts").properties().forEach(fact -> {
                    if (fact.getValue().isNull()) {
                        facts.remove(fact.getKey());
                    } else {
                        facts.put(fact.getKey(), fact.getValue().stringValue());
                    }
                });
                NormalizedResponse answer =
                        new NormalizedResponse(told.path("code").asInt(), facts, "");
                firsts.putIfAbsent(family(key, answer.code()), answer);
                recording.lines.put(key, new Line(key, answer));
            }
            return recording;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Answers to the same topic about the same kind with the same code. */
    private static String family(String key, int code) {
        return key.substring(0, key.indexOf('|', key.indexOf('|') + 1)) + code;
    }

    synchronized void add(ComparisonRequest question, NormalizedResponse answer) {
        lines.put(question.key(), new Line(question.key(), answer));
    }

    int size() {
        return lines.size();
    }

    boolean knows(ComparisonRequest question) {
        return lines.containsKey(question.key());
    }

    @Override
    public NormalizedResponse ask(ComparisonRequest question) {
        return lines.get(question.key()).answer();
    }

    /** What is another fact than in the first answer; null for what is none any more. */
    private static ObjectNode others(NormalizedResponse first, NormalizedResponse answer) {
        ObjectNode facts = Json.object();
        answer.facts().forEach((place, value) -> {
            if (!value.equals(first.facts().get(place))) {
                facts.put(place, value);
            }
        });
        first.facts().keySet().stream()
                .filter(place -> !answer.facts().containsKey(place))
                .forEach(facts::putNull);
        return facts;
    }

    void write(Path file) throws IOException {
        List<String> text = new ArrayList<>();
        Map<String, NormalizedResponse> firsts = new HashMap<>();
        for (Line line : lines.values()) {
            NormalizedResponse answer = line.answer();
            NormalizedResponse first = firsts.putIfAbsent(family(line.key(), answer.code()), answer);
            ObjectNode told = Json.object().put("code", answer.code());
            ObjectNode facts = first == null ? Json.object() : others(first, answer);
            if (first == null || facts.size() > answer.facts().size()) {
                facts.removeAll();
                answer.facts().forEach(facts::put);
                told.put("whole", true);
            }
            told.set("facts", facts);
            text.add(line.key() + "\t" + Json.mapper().writeValueAsString(told));
        }
        Files.write(file, text);
    }
}
