package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestClient.Answer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class KindStrategiesTest {
    private static final String CONTAINER = "{name: c, image: \"i:1\"}";

    private final TestClient api = SharedApiServer.admin();
    private String core;
    private String deployments;
    private String jobs;

    @BeforeEach
    void makeNamespace() {
        String namespace = SharedApiServer.namespace();
        core = "/api/v1/namespaces/" + namespace;
        deployments = "/apis/apps/v1/namespaces/" + namespace + "/deployments";
        jobs = "/apis/batch/v1/namespaces/" + namespace + "/jobs";
    }

    private static String deployment(String podSpec) {
        return "{metadata: {name: web}, spec: {replicas: 0, selector: {matchLabels: {app: web}}, template: {metadata: "
                + "{labels: {app: web}}, spec: {" + podSpec + "}}}}";
    }

    @Test
    void a_client_that_does_not_repeat_what_is_zero_changes_nothing() {
        Answer made = api.post(
                deployments,
                deployment("hostNetwork: false, tolerations: [], nodeSelector: {}, containers: [" + CONTAINER + "]"));
        Answer again = api.put(deployments + "/web", deployment("containers: [" + CONTAINER + "]"));

        JsonNode spec = made.expect(201).at("/spec/template/spec");
        assertThat(spec.has("hostNetwork") || spec.has("tolerations") || spec.has("nodeSelector"))
                .isFalse();
        assertThat(again.expect(200).at("/metadata/generation").asLong()).isEqualTo(1);
        assertThat(again.revision()).isEqualTo(made.revision());
    }

    @Test
    void a_new_object_has_a_status_before_any_controller_has_seen_it() {
        JsonNode made = api.post(deployments, deployment("containers: [" + CONTAINER + "]"))
                .expect(201);

        assertThat(made.path("status").isObject()).isTrue();
        assertThat(made.path("status").isEmpty()).isTrue();
    }

    @Test
    void who_makes_a_workload_is_warned_and_who_updates_it_only_if_the_update_is_about_that() {
        String old = "nodeSelector: {beta.kubernetes.io/os: linux}, containers: [" + CONTAINER + "]";

        Answer made = api.post(deployments, deployment(old));
        Answer labelled = api.merge(deployments + "/web", "{metadata: {labels: {a: b}}}");
        Answer changed = api.merge(deployments + "/web", "{spec: {template: {spec: {dnsPolicy: Default}}}}");

        made.expect(201);
        assertThat(made.headers().get("Warning"))
                .isEqualTo(
                        "299 - \"spec.template.spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "
                                + "\\\"kubernetes.io/os\\\" instead\"");
        labelled.expect(200);
        assertThat(labelled.headers()).doesNotContainKey("Warning");
        changed.expect(200);
        assertThat(changed.headers().get("Warning")).contains("beta.kubernetes.io/os");
    }

    @Test
    void every_client_of_a_deprecated_kind_is_told_so() {
        String warning = "299 - \"v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice\"";

        Answer made = api.post(core + "/endpoints", "{metadata: {name: a}}");
        Answer read = api.get(core + "/endpoints/a");
        Answer listed = api.get(core + "/endpoints");

        made.expect(201);
        assertThat(made.headers()).containsEntry("Warning", warning);
        assertThat(read.headers()).containsEntry("Warning", warning);
        assertThat(listed.headers()).containsEntry("Warning", warning);
        assertThat(api.get(core + "/configmaps").headers()).doesNotContainKey("Warning");
    }

    @Test
    void a_pod_is_bound_by_its_name_in_a_binding() {
        api.post(core + "/pods", "{metadata: {name: a}, spec: {containers: [" + CONTAINER + "]}}")
                .expect(201);

        api.post(core + "/bindings", "{metadata: {name: a}, target: {kind: Node, name: host}}")
                .expect(201);

        assertThat(api.get(core + "/pods/a").expect(200).at("/spec/nodeName").asString())
                .isEqualTo("host");
        api.post(core + "/bindings", "{metadata: {name: a}, target: {kind: Node, name: other}}")
                .refused(409, "Conflict", "already assigned to node");
        api.post(core + "/bindings", "{metadata: {name: gone}, target: {name: host}}")
                .refused(404, "NotFound", "gone");
        api.post(core + "/bindings", "{target: {name: host}}").refused(400, "BadRequest", "name is required");
        api.get(core + "/bindings").refused(405, "MethodNotAllowed");
        assertThat(api.get("/api/v1")
                        .expect(200)
                        .path("resources")
                        .valueStream()
                        .map(resource -> resource.path("name").asString()))
                .contains("bindings");
    }

    @Test
    void a_pod_that_is_held_may_narrow_its_choice_of_nodes_and_one_that_is_not_may_not() {
        String spec = "nodeSelector: {a: b}, containers: [" + CONTAINER + "]";
        api.post(core + "/pods", "{metadata: {name: held}, spec: {schedulingGates: [{name: g}], " + spec + "}}")
                .expect(201);
        api.post(core + "/pods", "{metadata: {name: free}, spec: {" + spec + "}}")
                .expect(201);

        api.merge(core + "/pods/held", "{spec: {nodeSelector: {c: d}}}").expect(200);
        api.merge(core + "/pods/held", "{spec: {nodeSelector: {a: null}}}")
                .refused(422, "Invalid", "spec.nodeSelector", "only additions");
        api.merge(core + "/pods/free", "{spec: {nodeSelector: {c: d}}}")
                .refused(422, "Invalid", "pod updates may not change fields other than");
        api.post(
                        core + "/pods",
                        "{metadata: {name: x}, spec: {nodeName: host, schedulingGates: [{name: g}], " + spec + "}}")
                .refused(422, "Invalid", "spec.nodeName");
    }

    @Test
    void a_jobs_pods_may_be_placed_anew_while_it_is_suspended() {
        String job = "{metadata: {name: j}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: ["
                + CONTAINER + "]}}}}";
        JsonNode made = api.post(jobs, job).expect(201);

        assertThat(made.at("/metadata/labels/job-name").asString()).isEqualTo("j");
        api.merge(jobs + "/j", "{spec: {template: {spec: {nodeSelector: {a: b}}}}}")
                .expect(200);
        api.merge(jobs + "/j", "{spec: {template: {spec: {dnsPolicy: Default}}}}")
                .refused(422, "Invalid", "spec.template", "field is immutable");
        api.merge(jobs + "/j", "{spec: {suspend: false}}").expect(200);
        ObjectNode running = (ObjectNode) api.get(jobs + "/j").json();
        running.putObject("status").put("active", 1).put("startTime", "2026-11-01T00:00:00Z");
        api.put(jobs + "/j/status", running).expect(200);
        String elsewhere = "{spec: {template: {spec: {nodeSelector: {c: d}}}}}";
        api.merge(jobs + "/j", elsewhere).refused(422, "Invalid", "spec.template", "field is immutable");
        api.merge(jobs + "/j", "{spec: {suspend: true}}").expect(200);
        api.merge(jobs + "/j/status", "{status: {active: 0}}").expect(200);
        api.merge(jobs + "/j", elsewhere).refused(422, "Invalid", "spec.template", "field is immutable");
        api.merge(jobs + "/j/status", "{status: {conditions: [{type: Suspended, status: \"True\"}]}}")
                .expect(200);
        api.merge(jobs + "/j", elsewhere).expect(200);
    }

    @Test
    void a_watch_of_a_deprecated_kind_begins_with_the_warning() {
        Answer watched = api.get(core + "/endpoints?watch=true&timeoutSeconds=1");

        assertThat(watched.status()).isEqualTo(200);
        assertThat(watched.headers().get("Warning")).contains("v1 Endpoints is deprecated");
    }

    @Test
    void the_account_of_a_role_binding_is_of_its_own_namespace_unless_it_says_another() {
        String roles = "/apis/rbac.authorization.k8s.io/v1/";
        String own = roles + core.substring("/api/v1/".length());
        String role = "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}";
        api.post(
                        own + "/rolebindings",
                        "{metadata: {name: b}, " + role + ", subjects: [{kind: ServiceAccount, name: x}]}")
                .expect(201);
        String namespace = core.substring("/api/v1/namespaces/".length());
        TestClient account = SharedApiServer.client(new UserInfo(
                "system:serviceaccount:" + namespace + ":x", "", Set.of("system:authenticated"), Map.of()));

        account.get(core + "/configmaps").expect(200);
        api.post(
                        roles + "clusterrolebindings",
                        "{metadata: {name: b}, " + role + ", subjects: [{kind: ServiceAccount, name: x}]}")
                .refused(422, "Invalid", "subjects[0].namespace");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "['*', pods/exec] | ''",
                "['*', '*/scale'] | ''",
                "[pods, pods/status] | ''",
                "['*/*', pods] | resources",
                "['*', pods] | resources",
                "['pods/*', pods/exec] | resources[1]",
                "['*/status', pods/status] | resources[1]"
            })
    void a_rule_may_name_all_resources_beside_single_subresources(String resources, String fault) {
        Answer answer = api.post(
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations?dryRun=All",
                """
                {metadata: {name: r}, webhooks: [{name: a.example.com, admissionReviewVersions: [v1], sideEffects: None,
                 clientConfig: {url: 'https://127.0.0.1/'},
                 rules: [{operations: [CREATE], apiGroups: ['*'], apiVersions: ['*'], resources: %s}]}]}
                """.formatted(resources));

        if (fault.isEmpty()) {
            answer.expect(201);
        } else {
            answer.refused(422, "Invalid", "webhooks[0].rules[0]." + fault + ": ");
        }
    }

    @Test
    void an_object_with_a_revision_is_made_as_a_trial_and_refused_after_its_own_faults() {
        String map = "{metadata: {name: %s, resourceVersion: '5'}}";

        api.post(core + "/configmaps?dryRun=All", map.formatted("a")).expect(201);
        api.post(core + "/configmaps", map.formatted("BAD")).refused(422, "Invalid", "metadata.name");
        api.post(core + "/configmaps", map.formatted("a"))
                .refused(400, "BadRequest", "resourceVersion should not be set");
        api.get(core + "/configmaps/a").refused(404, "NotFound");
    }

    @Test
    void devices_are_selected_by_expressions_that_can_be_understood() {
        String classes = "/apis/resource.k8s.io/v1/deviceclasses";
        String selecting = "{metadata: {name: gpu-" + core.substring(core.lastIndexOf('/') + 1)
                + "}, spec: {selectors: [{cel: {expression: \"%s\"}}]}}";

        api.post(classes, selecting.formatted("device.serial == 'x'"))
                .refused(422, "Invalid", "spec.selectors[0].cel.expression", "serial");
        api.post(classes, selecting.formatted("device.driver"))
                .refused(422, "Invalid", "spec.selectors[0].cel.expression", "bool");
        api.post(
                        classes,
                        selecting.formatted("device.driver == 'd.example.com' && device.attributes['d.example.com'].big"
                                + " && device.capacity['d.example.com'].memory.isGreaterThan(quantity('1Gi'))"))
                .expect(201);
    }

    @Test
    void a_pod_that_is_sent_again_without_its_priority_keeps_it() {
        String pod = "{metadata: {name: a}, spec: {containers: [" + CONTAINER + "]}}";
        api.post(core + "/pods", pod).expect(201);
        JsonNode before = api.get(core + "/pods/a").expect(200).path("spec");

        JsonNode spec = api.merge(core + "/pods/a", "{spec: {priority: null, preemptionPolicy: null}}")
                .expect(200)
                .path("spec");

        assertThat(spec.path("priority")).isEqualTo(before.path("priority"));
        assertThat(spec.path("preemptionPolicy")).isEqualTo(before.path("preemptionPolicy"));
    }

    @Test
    void a_job_that_is_over_stays_so() {
        api.post(
                        jobs,
                        "{metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, containers: [" + CONTAINER
                                + "]}}}}")
                .expect(201);
        String conditions = "{status: {startTime: '2026-01-01T00:00:00Z', %s conditions: [%s]}}";
        String success = "{type: SuccessCriteriaMet, status: 'True'}";
        String complete = "{type: Complete, status: 'True'}";

        api.merge(jobs + "/a/status", conditions.formatted("", complete))
                .refused(422, "Invalid", "status.completionTime", "SuccessCriteriaMet");
        api.merge(
                        jobs + "/a/status",
                        conditions.formatted("completionTime: '2026-01-01T00:01:00Z',", success + ", " + complete))
                .expect(200);
        api.merge(jobs + "/a/status", "{status: {conditions: null}}")
                .refused(422, "Invalid", "cannot disable the terminal Complete=True condition");
        api.merge(jobs + "/a/status", "{status: {active: 1}}").refused(422, "Invalid", "status.active");
    }

    @Test
    void devices_that_others_use_are_for_namespaces_that_are_marked_for_it() {
        String namespace = core.substring(core.lastIndexOf('/') + 1);
        String claims = "/apis/resource.k8s.io/v1/namespaces/" + namespace + "/resourceclaims";
        String claim = "{metadata: {name: a}, spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c, "
                + "adminAccess: true}}]}}}";

        api.post(claims, claim).refused(422, "Invalid", "resource.kubernetes.io/admin-access");
        api.merge(
                        "/api/v1/namespaces/" + namespace,
                        "{metadata: {labels: {resource.kubernetes.io/admin-access: 'true'}}}")
                .expect(200);
        api.post(claims, claim).expect(201);
    }
}
