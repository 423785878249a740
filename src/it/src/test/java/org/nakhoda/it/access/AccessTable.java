package org.nakhoda.it.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nakhoda.it.cluster.ApiObjects;

/** The rules in {@code access.txt}, which describes its own format. */
final class AccessTable {
    /** The section of the paths that are no resources. */
    static final String PATHS = "paths";

    /** The section of requests that repeat a route with particular parameters. */
    static final String REQUESTS = "requests";

    private static final Map<String, List<String>> VERB_GROUPS = Map.of(
            "read", List.of("get", "list", "watch"),
            "write", List.of("create", "update", "patch", "delete", "deletecollection"));

    private AccessTable() {}

    /**
     * Who may use one verb of one route.
     *
     * @param section an API group, {@link #PATHS} or {@link #REQUESTS}
     * @param route a resource with its subresource, or a path with a query
     * @param verb Kubernetes' verb for a resource, the HTTP method for a path
     */
    record Rule(String section, String route, String verb, List<String> who) {
        boolean isAbout(ServedResource resource, String served) {
            return section.equals(resource.group()) && route.equals(resource.name()) && verb.equals(served);
        }

        boolean isAbout(String servedPath) {
            String path = route.replaceFirst("\\?.*", "");
            return section.equals(PATHS)
                    && (path.endsWith("*")
                            ? servedPath.startsWith(path.substring(0, path.length() - 1))
                            : servedPath.equals(path));
        }

        /** Whether the members of a team must find its marker in the response. */
        boolean isFiltered() {
            return who.contains("filtered");
        }

        boolean allows(Identity caller, Probe probe) {
            boolean named =
                    who.stream().filter(word -> names(word, caller, probe)).count() > 0;
            return named || (caller == Identity.ADMINISTRATOR && !who.contains("only"));
        }

        private static boolean names(String word, Identity caller, Probe probe) {
            return switch (word) {
                case "anyone" -> true;
                case "authenticated", "filtered" -> caller != Identity.ANONYMOUS;
                case "credentials" -> caller != Identity.ANONYMOUS && caller != Identity.SESSION;
                case "view", "edit", "admin" -> probe.team() != null && caller.has(word, probe.team());
                case "node" -> caller == Identity.NODE;
                case "node:own" -> caller == Identity.NODE && probe.ofWorker();
                case "join-token" -> caller == Identity.JOIN_TOKEN;
                case "service-account" -> caller == Identity.SERVICE_ACCOUNT;
                case "session:own" -> caller == Identity.SESSION && probe.team() == Team.A;
                case "-", "only" -> false;
                default -> throw new IllegalArgumentException("access.txt: unknown caller \"" + word + "\"");
            };
        }

        @Override
        public String toString() {
            return "[" + section + "] " + route + " | " + verb;
        }
    }

    static List<Rule> read() {
        List<Rule> rules = new ArrayList<>();
        String section = "";
        for (String line : ApiObjects.read(AccessTable.class, "access.txt", Map.of())
                .lines()
                .toList()) {
            if (line.startsWith("[")) {
                section = line.substring(1, line.indexOf(']'));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                List<List<String>> columns = Stream.of(line.split("\\|"))
                        .map(column -> List.of(column.strip().split(" +")))
                        .toList();
                for (String route : columns.get(0)) {
                    for (String verbs : columns.get(1)) {
                        for (String verb : VERB_GROUPS.getOrDefault(verbs, List.of(verbs))) {
                            rules.add(new Rule(section, route, verb, columns.get(2)));
                        }
                    }
                }
            }
        }
        return rules;
    }
}
