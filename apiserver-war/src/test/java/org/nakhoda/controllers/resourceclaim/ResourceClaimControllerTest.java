package org.nakhoda.controllers.resourceclaim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.TestControllerManager.eventually;

import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import tools.jackson.databind.JsonNode;

/** Claims to devices from their template to their end, without a scheduler: the tests allocate in its place. */
class ResourceClaimControllerTest {
    private static final String DEVICES = "{devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}";
    private static final String ALLOCATED =
            "{status: {allocation: {devices: {results: [{request: gpu, driver: gpu.example.com, pool: p, device: d}]}},"
                    + " devices: [{driver: gpu.example.com, pool: p, device: d}]}}";

    private static TestControllerManager controllers;

    private final TestClient api = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String pods = "/api/v1/namespaces/" + namespace + "/pods";
    private final String claims = "/apis/resource.k8s.io/v1/namespaces/" + namespace + "/resourceclaims";

    @BeforeAll
    static void start() {
        controllers = new TestControllerManager();
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    private void template() {
        api.post(
                        claims.replace("resourceclaims", "resourceclaimtemplates"),
                        "{metadata: {name: one-gpu}, spec: {metadata: {labels: {tier: fast}}, spec: " + DEVICES + "}}")
                .expect(201);
    }

    private void pod(String name, String claim, String placement) {
        api.post(
                        pods,
                        "{metadata: {name: " + name + "}, spec: {" + placement + "resourceClaims: [{name: gpu, " + claim
                                + "}], containers: [{name: c, image: i, resources: {claims: [{name: gpu}]}}]}}")
                .expect(201);
    }

    private String claimOf(String pod) {
        return api.get(pods + "/" + pod)
                .json()
                .at("/status/resourceClaimStatuses/0/resourceClaimName")
                .asString("");
    }

    private JsonNode claim(String name) {
        return api.get(claims + "/" + name).json();
    }

    private void allocate(String name) {
        api.merge(claims + "/" + name, "{metadata: {finalizers: [resource.kubernetes.io/delete-protection]}}")
                .expect(200);
        api.merge(claims + "/" + name + "/status", ALLOCATED).expect(200);
    }

    @Test
    void a_pod_gets_a_claim_of_its_own_from_a_template_until_it_is_done() {
        template();
        pod("trainer", "resourceClaimTemplateName: one-gpu", "nodeName: elsewhere, ");

        eventually("the claim", () -> !claimOf("trainer").isEmpty());
        String name = claimOf("trainer");
        JsonNode made = claim(name);
        assertThat(name).startsWith("trainer-gpu-");
        assertThat(made.at("/metadata/labels/tier").asString()).isEqualTo("fast");
        assertThat(made.at("/metadata/annotations/resource.kubernetes.io~1pod-claim-name")
                        .asString())
                .isEqualTo("gpu");
        assertThat(made.at("/metadata/ownerReferences/0/name").asString()).isEqualTo("trainer");
        assertThat(made.at("/spec/devices/requests/0/name").asString()).isEqualTo("gpu");

        allocate(name);
        eventually(
                "the reservation for a pod that no scheduler has seen",
                () -> claim(name).at("/status/reservedFor/0/name").asString("").equals("trainer"));

        api.merge(pods + "/trainer/status", "{status: {phase: Succeeded}}").expect(200);
        eventually("the end of the claim", () -> api.get(claims + "/" + name).status() == 404);
        assertThat(api.get(claims).json().path("items").size()).isZero();
    }

    @Test
    void a_pod_that_is_there_before_its_template_is_told_so_and_served_later() {
        pod("early", "resourceClaimTemplateName: one-gpu", "");
        String events = "/api/v1/namespaces/" + namespace + "/events?fieldSelector=reason=FailedResourceClaimCreation";
        eventually("the event", () -> !api.get(events).json().path("items").isEmpty());

        template();

        eventually("the claim", () -> !claimOf("early").isEmpty());
    }

    @Test
    void a_claim_that_several_pods_may_use_is_free_again_when_the_last_has_left() {
        api.post(claims, "{metadata: {name: shared}, spec: " + DEVICES + "}").expect(201);
        pod("first", "resourceClaimName: shared", "nodeName: elsewhere, ");
        pod("second", "resourceClaimName: shared", "nodeName: elsewhere, ");
        allocate("shared");
        eventually(
                "both reservations",
                () -> claim("shared").at("/status/reservedFor").size() == 2);

        api.delete(pods + "/first", "{gracePeriodSeconds: 0}").expect(200);
        eventually(
                "the end of the first reservation",
                () -> claim("shared").at("/status/reservedFor").size() == 1);
        assertThat(claim("shared").at("/status/allocation").isObject()).isTrue();

        api.delete(pods + "/second", "{gracePeriodSeconds: 0}").expect(200);
        eventually(
                "a claim that nothing holds",
                () -> claim("shared").at("/metadata/finalizers").isEmpty());
        assertThat(claim("shared").at("/status/allocation").isMissingNode()).isTrue();
        assertThat(claim("shared").at("/status/devices").isMissingNode()).isTrue();
    }

    @Test
    void a_claim_that_was_never_used_keeps_its_devices_until_it_is_deleted() {
        api.post(claims, "{metadata: {name: idle}, spec: " + DEVICES + "}").expect(201);
        allocate("idle");

        api.delete(claims + "/idle").expect(200);

        eventually("its end", () -> api.get(claims + "/idle").status() == 404);
    }

    @Test
    void a_taint_rule_tells_what_it_would_evict_and_then_evicts() {
        api.post(claims, "{metadata: {name: hot}, spec: " + DEVICES + "}").expect(201);
        pod("user", "resourceClaimName: hot", "nodeName: elsewhere, ");
        api.merge(claims + "/hot/status", ALLOCATED.replace("pool: p", "pool: " + namespace))
                .expect(200);
        String rule = "/apis/resource.k8s.io/v1/devicetaintrules/" + namespace;
        Supplier<String> condition =
                () -> api.get(rule).json().at("/status/conditions/0").toString();

        JsonNode created = api.post("/apis/resource.k8s.io/v1/devicetaintrules", """
    metadata: {name: %1$s}
    spec: {deviceSelector: {pool: %1$s}, taint: {key: example.com/hot, effect: None, timeAdded: "2020-01-01T00:00:00Z"}}
    """.formatted(namespace))
                .expect(201);
        eventually("the preview", () -> condition.get().contains("1 pod would be evicted in 1 namespace"));
        assertThat(api.get(pods + "/user")
                        .json()
                        .at("/metadata/deletionTimestamp")
                        .isMissingNode())
                .isTrue();

        JsonNode changed =
                api.merge(rule, "{spec: {taint: {effect: NoExecute}}}").expect(200);
        assertThat(changed.at("/spec/taint/timeAdded")).isNotEqualTo(created.at("/spec/taint/timeAdded"));
        eventually("the eviction", () -> api.get(pods + "/user")
                .json()
                .at("/metadata/deletionTimestamp")
                .isString());
        api.delete(pods + "/user", "{gracePeriodSeconds: 0}").expect(200);
        eventually("the result", () -> condition.get().contains("1 pod evicted"));
        api.delete(rule).expect(200);
    }

    @Test
    void a_pod_leaves_when_its_device_must_not_be_used_any_more() {
        api.post(claims, "{metadata: {name: broken}, spec: " + DEVICES + "}").expect(201);
        pod("user", "resourceClaimName: broken", "nodeName: elsewhere, ");
        allocate("broken");
        String slices = "/apis/resource.k8s.io/v1/resourceslices";

        api.post(
                        slices,
                        "{metadata: {name: " + namespace + "}, spec: {driver: gpu.example.com, nodeName: elsewhere,"
                                + " pool: {name: p, generation: 1, resourceSliceCount: 1},"
                                + " devices: [{name: d, taints: [{key: example.com/hot, effect: NoExecute}]}]}}")
                .expect(201);

        eventually("its end", () -> api.get(pods + "/user")
                .json()
                .at("/metadata/deletionTimestamp")
                .isString());
        assertThat(api.get(pods + "/user").json().at("/status/conditions").toString())
                .contains("DeletionByDeviceTaintManager");
        api.delete(slices + "/" + namespace).expect(200);
    }
}
