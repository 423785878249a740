package org.nakhoda.it.conformance;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

/** Counts the tests in Ginkgo's JSON report by outcome. */
final class ResultSummary {
    private ResultSummary() {}

    static void print(Path report, Exclusions exclusions) {
        Map<String, Integer> counts = new TreeMap<>();
        for (JsonNode spec : Json.mapper().readTree(report).path(0).path("SpecReports")) {
            if (spec.path("LeafNodeType").asString().equals("It")) {
                counts.merge(outcome(spec, exclusions), 1, Integer::sum);
            }
        }
        counts.forEach((outcome, count) -> System.out.printf("%5d %s%n", count, outcome));
    }

    private static String outcome(JsonNode spec, Exclusions exclusions) {
        String state = spec.path("State").asString();
        if (!state.equals("skipped")) {
            return state;
        }
        if (spec.has("Failure")) {
            return "skipped by the test itself";
        }
        String name = Stream.concat(
                        spec.path("ContainerHierarchyTexts").valueStream(), Stream.of(spec.path("LeafNodeText")))
                .map(JsonNode::asString)
                .collect(Collectors.joining(" "));
        return exclusions.reason(name).map(reason -> "excluded: " + reason).orElse("not selected");
    }
}
