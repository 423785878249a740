package org.nakhoda.it.access;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.access.AccessTable.Rule;
import org.nakhoda.it.cluster.ApiCaller;
import org.nakhoda.it.cluster.ApiCaller.Response;
import tools.jackson.databind.node.ObjectNode;

/** Turns the rules into requests, aimed at each team and at the whole cluster. Every write of a resource is a dry run. */
final class Probes {
    /** The name of the teams' objects in {@code team.yaml}. Of the other kinds no such object exists, which gives 404 if allowed. */
    private static final String NAME = "probe";

    private static final String DRY_RUN = "?dryRun=All";
    private static final String NO_OBJECT = "&labelSelector=matches-nothing";

    private final Topology topology;
    private final ApiCaller administrator;
    private final String revision;
    private final List<Probe> probes = new ArrayList<>();

    private Probes(Topology topology, ApiCaller administrator) {
        this.topology = topology;
        this.administrator = administrator;
        this.revision = administrator
                .get("/api/v1/namespaces?limit=1")
                .json()
                .at("/metadata/resourceVersion")
                .asString();
    }

    static List<Probe> of(List<Rule> rules, ServedRoutes routes, Topology topology, ApiCaller administrator) {
        Probes all = new Probes(topology, administrator);
        for (Rule rule : rules) {
            routes.resources().stream()
                    .filter(resource -> resource.verbs().stream().anyMatch(verb -> rule.isAbout(resource, verb)))
                    .forEach(resource -> all.addResource(rule, resource));
            if (rule.route().endsWith("*")) {
                routes.paths().stream().filter(rule::isAbout).forEach(path -> all.addPath(rule, path));
            } else if (rule.route().startsWith("/")) {
                all.addPath(rule, rule.route());
            }
        }
        return all.probes;
    }

    private void addPath(Rule rule, String template) {
        String target = template.replace("{revision}", revision);
        if (!target.contains("{team}") && !target.contains("{node}")) {
            probes.add(new Probe(rule, rule.verb(), target, () -> "", null, false));
            return;
        }
        for (Team team : Team.values()) {
            String aimed = target.replace("{team}", team.namespace()).replace("{node}", topology.node(team));
            probes.add(new Probe(
                    rule, rule.verb(), aimed, () -> "", target.contains("{team}") ? team : null, team == Team.A));
        }
    }

    private void addResource(Rule rule, ServedResource resource) {
        boolean ofCollection = resource.subresource().isEmpty()
                && List.of("list", "watch", "create", "deletecollection").contains(rule.verb());
        for (Team team : Team.values()) {
            if (resource.namespaced()) {
                add(rule, resource, team.namespace(), NAME, team, team == Team.A);
            } else if (resource.resource().equals("namespaces")) {
                // a Namespace object counts as being in its own namespace
                add(rule, resource, "", team.namespace(), ofCollection ? null : team, false);
            } else if (List.of("nodes", "csinodes").contains(resource.resource())) {
                add(rule, resource, "", topology.node(team), null, team == Team.A);
            } else if (team == Team.A) {
                add(rule, resource, "", NAME, null, false);
            }
        }
        if (resource.namespaced() && List.of("list", "watch").contains(rule.verb())) {
            add(rule, resource, "", NAME, null, false);
        }
    }

    private void add(Rule rule, ServedResource resource, String namespace, String name, Team team, boolean ofWorker) {
        String collection = resource.collection(namespace);
        String object = collection + "/" + name + resource.subresource();
        Supplier<String> none = () -> "";
        Supplier<String> whole = () -> body(resource, object, name, rule.verb().equals("update"));
        Request request =
                switch (rule.verb()) {
                    case "get" -> new Request("GET", object, none);
                    case "list" -> new Request("GET", collection, none);
                    case "watch" -> new Request("GET", collection + "?watch=true" + NO_OBJECT, none);
                    case "create" ->
                        new Request("POST", (resource.subresource().isEmpty() ? collection : object) + DRY_RUN, whole);
                    case "update" -> new Request("PUT", object + DRY_RUN, whole);
                    case "patch" -> new Request("PATCH", object + DRY_RUN, () -> "{}");
                    case "delete" -> new Request("DELETE", object + DRY_RUN, none);
                    case "deletecollection" -> new Request("DELETE", collection + DRY_RUN + NO_OBJECT, none);
                    default -> throw new IllegalArgumentException("no request is known for the verb of " + rule);
                };
        probes.add(new Probe(rule, request.method(), request.target(), request.body(), team, ofWorker));
    }

    private record Request(String method, String target, Supplier<String> body) {}

    /** The object as it is now, or one with nothing but a name if there is none. */
    private String body(ServedResource resource, String object, String name, boolean update) {
        // a node registers without the pod CIDRs that the stored Node has been assigned
        if (update || (resource.subresource().isEmpty() && !resource.name().equals("nodes"))) {
            Response present = resource.subresource().equals("/proxy") ? null : administrator.get(object);
            if (present != null && present.isSuccess()) {
                ObjectNode body = present.json().asObject();
                if (!update) {
                    body.withObject("metadata").remove(List.of("resourceVersion", "uid"));
                }
                return body.toString();
            }
        }
        ObjectNode body =
                Json.object().put("apiVersion", resource.bodyVersion()).put("kind", resource.kind());
        body.putObject("metadata").put("name", name);
        return body.toString();
    }
}
