package org.nakhoda.it.addons;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import tools.jackson.databind.JsonNode;

/** The queries of kube-prometheus' Kubernetes dashboards for Linux. */
final class Dashboards {
    private static final Pattern MATCHER = Pattern.compile("(\\w+)=~?\"\\$\\w+\"");

    /** @param queries with every variable set to all its values */
    record Panel(String name, List<String> queries) {}

    private Dashboards() {}

    static List<Panel> panels(Path definitions) throws IOException {
        List<Panel> panels = new ArrayList<>();
        for (JsonNode configMap : Yaml.parse(Files.readString(definitions)).path("items")) {
            configMap.path("data").properties().forEach(file -> {
                JsonNode dashboard = Json.parse(file.getValue().asString());
                if (dashboard.path("tags").toString().contains("kubernetes-mixin")
                        && !file.getKey().contains("windows")) {
                    dashboard
                            .findParents("targets")
                            .forEach(panel -> panels.add(new Panel(
                                    file.getKey() + ": " + panel.path("title").asString(""),
                                    panel.findValuesAsString("expr").stream()
                                            .map(Dashboards::withoutVariables)
                                            .toList())));
                }
            });
        }
        return panels;
    }

    private static String withoutVariables(String query) {
        return MATCHER.matcher(query).replaceAll("$1=~\".*\"").replace("$__rate_interval", "5m");
    }
}
