package org.nakhoda.apiserver.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nakhoda.apiserver.testing.TestClient.Answer;
import tools.jackson.databind.JsonNode;

/** What the tests of server-side apply send as the administrator, and read in the answers. */
public final class ApplyRequests {
    public static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: d, labels: {app: d}}
            spec:
              replicas: 2
              selector: {matchLabels: {app: d}}
              template:
                metadata: {labels: {app: d}}
                spec:
                  containers:
                  - {name: one, image: i1, ports: [{containerPort: 80}]}
            """;

    private ApplyRequests() {}

    public static Answer apply(String uri, String manager, String yaml) {
        return send(uri + "?fieldManager=" + manager, yaml);
    }

    public static Answer send(String uri, String yaml) {
        return SharedApiServer.admin()
                .send("PATCH", uri, Map.of("content-type", "application/apply-patch+yaml"), yaml.getBytes(UTF_8));
    }

    public static String map(String name, String data) {
        return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\ndata: " + data + "\n";
    }

    public static List<String> managers(JsonNode object) {
        List<String> managers = new ArrayList<>();
        for (JsonNode entry : object.at("/metadata/managedFields")) {
            managers.add(entry.path("manager").asString() + " "
                    + entry.path("operation").asString());
        }
        return managers;
    }
}
