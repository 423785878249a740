package org.nakhoda.it.addons;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.Kubectl;
import tools.jackson.databind.JsonNode;

/** A Prometheus pod's HTTP API, through the API server's proxy. */
record Prometheus(Kubectl kubectl, String namespace, String pod) {
    JsonNode get(String path) {
        return Json.parse(kubectl.run(
                                "get",
                                "--raw",
                                "/api/v1/namespaces/" + namespace + "/pods/" + pod + ":9090/proxy/api/v1/" + path)
                        .orFail())
                .path("data");
    }

    boolean hasData(String query) {
        return !get("query?query=" + URLEncoder.encode(query, UTF_8))
                .path("result")
                .isEmpty();
    }

    List<JsonNode> targets() {
        return get("targets?state=active").path("activeTargets").valueStream().toList();
    }

    List<JsonNode> rules() {
        return get("rules")
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream())
                .toList();
    }

    /** The names of the alerts that fire or are pending. */
    Set<String> activeAlerts() {
        return get("alerts")
                .path("alerts")
                .valueStream()
                .map(alert -> alert.at("/labels/alertname").asString())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
