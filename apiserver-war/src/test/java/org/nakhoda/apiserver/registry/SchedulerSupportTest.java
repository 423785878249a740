package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.JsonNode;

/** What the API server does for a scheduler. */
class SchedulerSupportTest {
    private static final String POD =
            "{metadata: {name: web, labels: {rev: b}}, spec: {containers: [{name: a, image: i}], %s}}";

    private final TestClient admin = SharedApiServer.admin();
    private final String pods = "/api/v1/namespaces/" + SharedApiServer.namespace() + "/pods";

    private JsonNode create(String spec) {
        return admin.post(pods, POD.formatted(spec)).expect(201);
    }

    @Test
    void decisions_are_kept_beside_a_pod_which_does_not_change_and_not_for_its_successor() {
        JsonNode pod = create("");
        String decision = "{metadata: {uid: " + pod.at("/metadata/uid").asString() + "}, decisions: [%s]}";

        admin.put(pods + "/web/scheduling", decision.formatted("{time: '2026-01-01T00:00:01Z', message: full}"))
                .expect(200);
        admin.put(pods + "/web/scheduling", decision.formatted("{time: '2026-01-01T00:00:02Z', node: n1}"))
                .expect(200);

        JsonNode told = admin.get(pods + "/web/scheduling").expect(200).path("decisions");
        assertThat(told.at("/0/node").asString()).isEqualTo("n1");
        assertThat(told.at("/1/message").asString()).isEqualTo("full");
        assertThat(admin.get(pods + "/web").json()).isEqualTo(pod);
        admin.put(pods + "/web/scheduling", decision.formatted("")).refused(400, "BadRequest");

        admin.delete(pods + "/web").expect(200);
        admin.get(pods + "/web/scheduling").refused(404, "NotFound");
        create("");
        assertThat(admin.get(pods + "/web/scheduling").json().path("decisions")).isEmpty();
    }

    @Test
    void a_binding_ends_the_nomination() {
        create("");
        admin.merge(pods + "/web/status", "{status: {nominatedNodeName: n1}}").expect(200);

        admin.post(pods + "/web/binding", "{metadata: {name: web}, target: {name: n2}}")
                .expect(201);

        assertThat(admin.get(pods + "/web").json().path("status").has("nominatedNodeName"))
                .isFalse();
    }

    @Test
    void label_keys_become_part_of_their_selectors_with_the_pods_own_values() {
        JsonNode spec = create("""
                        topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, labelSelector: {}, matchLabelKeys: [rev, none]}],
                        affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, labelSelector: {}, mismatchLabelKeys: [rev]}]}}""").path("spec");

        assertThat(spec.at("/topologySpreadConstraints/0/labelSelector/matchExpressions"))
                .isEqualTo(Yaml.parse("[{key: rev, operator: In, values: [b]}]"));
        assertThat(
                        spec.at(
                                "/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/0/labelSelector/matchExpressions"))
                .isEqualTo(Yaml.parse("[{key: rev, operator: NotIn, values: [b]}]"));
    }
}
