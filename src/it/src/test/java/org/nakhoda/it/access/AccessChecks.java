package org.nakhoda.it.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.nakhoda.it.access.AccessTable.Rule;
import org.nakhoda.it.cluster.ApiCaller;
import org.nakhoda.it.cluster.ApiObjects;
import org.nakhoda.it.cluster.ExtensionAddress;

/** Sets up the two teams, the extensions and the callers on a cluster, and runs the checks. Closing removes all that again. */
final class AccessChecks implements AutoCloseable {
    enum Check {
        COMPLETENESS,
        ROUTES,
        WEBHOOKS,
        AGGREGATED_API,
        /** Opens a watch as the worker at every master, for {@link #WORKER_REMOVED}. */
        WORKER_WATCHES,
        WORKER_REMOVED
    }

    private static final String WIDGETS = "/apis/example.test/v1/namespaces/%s/widgets";

    private final Topology topology;
    private final ApiCaller administrator;
    private final ApiObjects objects;
    private final ExtensionServer server;
    private final List<Rule> rules = AccessTable.read();
    private Callers callers;
    private RemovalCheck removal;

    private AccessChecks(Topology topology) throws Exception {
        this.topology = topology;
        this.administrator =
                ApiCaller.of(topology.kubeconfig()).at(topology.masters().get(0));
        this.objects = new ApiObjects(administrator);
        this.server = new ExtensionServer(
                topology.extensions(),
                administrator
                        .get("/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication")
                        .json()
                        .at("/data/requestheader-client-ca-file")
                        .asString());
    }

    static AccessChecks setUp(Topology topology) throws Exception {
        AccessChecks checks = new AccessChecks(topology);
        try {
            checks.createObjects();
            topology.masters().forEach(checks::awaitReady);
            return checks;
        } catch (Exception | AssertionError e) {
            checks.close();
            throw e;
        }
    }

    private void createObjects() throws Exception {
        ExtensionAddress extensions = topology.extensions();
        create(
                "cluster.yaml",
                Map.of(
                        "host", extensions.host(),
                        "port", Integer.toString(extensions.port()),
                        "ca", Base64.getEncoder().encodeToString(Files.readAllBytes(extensions.certificate()))));
        for (Team team : Team.values()) {
            create(
                    "team.yaml",
                    Map.of(
                            "team", team.namespace(),
                            "node", topology.node(team),
                            "marker", team.marker(),
                            "secret", team.secret()));
        }
        create("members.yaml", Map.of());
        // a join token gets no certificate for a node that exists
        callers = new Callers(topology, administrator, server);
        removal = new RemovalCheck(topology.masters(), callers.as(Identity.NODE));
        for (Team team : Team.values()) {
            if (!topology.hasMachines()) {
                objects.create("{apiVersion: v1, kind: Node, metadata: {name: %s}}".formatted(topology.node(team)));
            }
            String widget =
                    "{\"apiVersion\":\"example.test/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"probe\"}}";
            eventually(() -> administrator
                    .send("POST", WIDGETS.formatted(team.namespace()), widget)
                    .json());
        }
    }

    private void create(String file, Map<String, String> values) {
        objects.create(ApiObjects.read(AccessChecks.class, file, values));
    }

    private void awaitReady(String master) {
        eventually(() -> {
            callers.as(Identity.OIDC)
                    .at(master)
                    .get(WIDGETS.formatted("team-b") + "/probe")
                    .json();
            callers.as(Identity.NODE)
                    .at(master)
                    .get("/api/v1/namespaces/team-a/secrets/probe")
                    .json();
            administrator
                    .at(master)
                    .get(ExtensionServer.API + "/namespaces/common/echoes/probe")
                    .json();
            assertThat(administrator.at(master).get("/apis").body()).contains("extension.example.test/v1");
            for (Team team : topology.hasMachines() ? List.of(Team.values()) : List.<Team>of()) {
                String page = "/api/v1/namespaces/" + team.namespace() + "/services/probe:80/proxy/";
                assertThat(administrator.at(master).get(page).body()).contains(team.marker());
            }
        });
    }

    /** @return one line for each violation */
    List<String> run(Check check) {
        return switch (check) {
            case COMPLETENESS -> ServedRoutes.of(administrator).mismatches(rules, administrator);
            case ROUTES ->
                new RouteCheck(topology, callers)
                        .violations(Probes.of(rules, ServedRoutes.of(administrator), topology, administrator));
            case WEBHOOKS -> new IdentityCheck(topology, callers, server).ofWebhooks();
            case AGGREGATED_API -> new IdentityCheck(topology, callers, server).ofAggregatedApi();
            case WORKER_WATCHES -> removal.openWatches();
            case WORKER_REMOVED -> removal.violations();
        };
    }

    @Override
    public void close() {
        try (server) {
            objects.close();
            administrator.send(
                    "DELETE", "/api/v1/namespaces/kube-system/secrets?labelSelector=nakhoda.org/console", "");
            eventually(() -> assertThat(administrator.get("/").body()).doesNotContain("example.test"));
        }
    }
}
