package org.nakhoda.it.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.it.access.AccessTable.Rule;
import org.nakhoda.it.cluster.ApiCaller;
import tools.jackson.databind.JsonNode;

/** All routes that a server says it has: the paths that {@code GET /} lists, and the resources in discovery. */
record ServedRoutes(List<String> paths, List<ServedResource> resources) {
    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "PATCH", "DELETE");

    static ServedRoutes of(ApiCaller administrator) {
        Set<String> paths = new TreeSet<>(List.of("/"));
        administrator.get("/").json().path("paths").forEach(path -> paths.add(path.asString()));
        // the versions of aggregated groups are listed only here
        administrator
                .get("/apis")
                .json()
                .findValuesAsString("groupVersion")
                .forEach(version -> paths.add("/apis/" + version));
        List<ServedResource> resources = new ArrayList<>();
        for (String path : paths) {
            if (path.matches("/api/[^/]+|/apis/[^/]+/[^/]+")) {
                JsonNode list = administrator.get(path).json();
                list.path("resources")
                        .forEach(listed -> resources.add(
                                ServedResource.of(list.path("groupVersion").asString(), listed)));
            }
        }
        return new ServedRoutes(List.copyOf(paths), resources);
    }

    /**
     * Routes without a rule, and rules without a route. The list of paths names no methods, so each method without a rule is tried
     * and must not exist.
     */
    List<String> mismatches(List<Rule> rules, ApiCaller administrator) {
        List<String> mismatches = new ArrayList<>();
        Set<Rule> used = new HashSet<>();
        for (ServedResource resource : resources) {
            for (String verb : resource.verbs()) {
                List<Rule> found = rules.stream()
                        .filter(rule -> rule.isAbout(resource, verb))
                        .toList();
                used.addAll(found);
                if (found.size() != 1) {
                    mismatches.add("access.txt needs exactly one row for [%s] %s | %s"
                            .formatted(resource.group(), resource.name(), verb));
                }
            }
        }
        for (String path : paths) {
            List<Rule> found = rules.stream().filter(rule -> rule.isAbout(path)).toList();
            used.addAll(found);
            if (found.isEmpty()) {
                mismatches.add("access.txt needs a row for [paths] " + path);
                continue;
            }
            for (String method : METHODS) {
                if (found.stream().noneMatch(rule -> rule.verb().equals(method))
                        && !Set.of(404, 405)
                                .contains(administrator.send(method, path, "").code())) {
                    mismatches.add("access.txt needs a row for [paths] " + path + " | " + method);
                }
            }
        }
        rules.stream()
                .filter(rule -> !used.contains(rule) && !rule.section().equals(AccessTable.REQUESTS))
                .forEach(rule -> mismatches.add("the server has no route for " + rule));
        return mismatches;
    }
}
