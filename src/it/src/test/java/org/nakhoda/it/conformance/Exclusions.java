package org.nakhoda.it.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.it.cluster.TestCluster;
import tools.jackson.databind.JsonNode;

/** The e2e tests that are not run, from {@code src/it/conformance/excluded.yaml}. */
final class Exclusions {
    private final Map<String, Pattern> byReason = new LinkedHashMap<>();

    Exclusions() throws IOException {
        Path file = TestCluster.HOME.resolve("src/it/conformance/excluded.yaml");
        for (JsonNode entry : Yaml.parse(Files.readString(file))) {
            String any =
                    entry.path("tests").valueStream().map(JsonNode::asString).collect(Collectors.joining("|"));
            byReason.put(entry.path("why").asString(), Pattern.compile(any));
        }
    }

    /** For Ginkgo's {@code --skip}. */
    String regularExpression() {
        return byReason.values().stream().map(Pattern::pattern).collect(Collectors.joining("|"));
    }

    Optional<String> reason(String test) {
        return byReason.entrySet().stream()
                .filter(entry -> entry.getValue().matcher(test).find())
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
