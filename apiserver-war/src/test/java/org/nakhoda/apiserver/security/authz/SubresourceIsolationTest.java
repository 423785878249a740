package org.nakhoda.apiserver.security.authz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.RbacUser.rule;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.testing.ApplyRequests;
import org.nakhoda.apiserver.testing.RbacUser;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.JsonNode;

/** Permission for a subresource lets a caller change only the fields of that subresource. */
class SubresourceIsolationTest {
    private static final String METADATA =
            "metadata: {name: d, labels: {x: z}, annotations: {x: z}, finalizers: [example.com/x],"
                    + " ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: x, uid: u}]}";
    private static final String DEVICE = "{driver: gpu.example.com, pool: p, device: d}";
    private static final String ALLOCATION =
            "{status: {allocation: {devices: {results: [{request: r, driver: gpu.example.com,"
                    + " pool: p, device: d}]}, nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: metadata.name,"
                    + " operator: In, values: [n1]}]}]}}}}";

    private final TestClient admin = SharedApiServer.admin();
    private final RbacUser tenant = new RbacUser();
    private final String core = "/api/v1/namespaces/" + tenant.namespace + "/";

    private static void assertMetadataUnchanged(JsonNode object) {
        assertThat(object.at("/metadata/labels/x").isMissingNode()).as("label").isTrue();
        assertThat(object.at("/metadata/annotations/x").isMissingNode())
                .as("annotation")
                .isTrue();
        assertThat(object.at("/metadata/finalizers")).isEmpty();
        assertThat(object.at("/metadata/ownerReferences")).isEmpty();
    }

    @Test
    void scale_changes_only_the_replicas() {
        String deployments = "/apis/apps/v1/namespaces/" + tenant.namespace + "/deployments";
        // under the tenant's field manager name, so that an apply could prune these fields
        ApplyRequests.apply(deployments + "/d", "tenant", ApplyRequests.DEPLOYMENT)
                .expect(201);
        tenant.grant(rule("apps", "deployments/scale", "update, patch"));
        String scale = "{apiVersion: autoscaling/v1, kind: Scale, " + METADATA + ", spec: {replicas: %d}}";

        tenant.client.put(deployments + "/d/scale", scale.formatted(3)).expect(200);
        tenant.client.merge(deployments + "/d/scale", scale.formatted(4)).expect(200);
        tenant.apply(deployments + "/d/scale", scale.formatted(0)).expect(200);

        JsonNode deployment = admin.get(deployments + "/d").expect(200);
        assertThat(deployment.at("/spec/replicas").asInt()).isZero();
        assertThat(deployment.at("/metadata/labels/app").asString()).isEqualTo("d");
        assertMetadataUnchanged(deployment);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ephemeralcontainers | {hostPID: true, nodeName: x, ephemeralContainers: [{name: e, image: i}]}
            resize              | {containers: [{name: a, image: i, resources: {requests: {cpu: 2}}}]}
            """)
    void pod_subresources_leave_metadata_status_and_other_fields(String subresource, String spec) {
        createPod("metadata: {name: d}", "");
        tenant.grant(rule("''", "pods/" + subresource, "patch"));
        String pod = "{apiVersion: v1, kind: Pod, " + METADATA + ", spec: " + spec + ", status: {phase: Failed}}";

        tenant.client.strategic(core + "pods/d/" + subresource, pod).expect(200);
        tenant.apply(core + "pods/d/" + subresource, pod).expect(200);

        JsonNode stored = admin.get(core + "pods/d").expect(200);
        assertMetadataUnchanged(stored);
        assertThat(stored.at("/spec/hostPID").asBoolean(false)).isFalse();
        assertThat(stored.at("/status/phase").asString()).isEqualTo("Pending");
    }

    private void createPod(String metadata, String spec) {
        pod(metadata, spec).expect(201);
    }

    private TestClient.Answer pod(String metadata, String spec) {
        return admin.post(
                core + "pods",
                "{" + metadata + ", spec: {" + spec
                        + "containers: [{name: a, image: i, resources: {requests: {cpu: 1}}}]}}");
    }

    @Test
    void status_changes_neither_the_spec_nor_the_owners_of_a_pod() {
        createPod("metadata: {name: d}", "");
        tenant.grant(rule("''", "pods/status", "patch"));
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: d, ownerReferences: [{apiVersion: v1, kind: ConfigMap,"
                        + " name: x, uid: u}]}, spec: {hostPID: true}, status: {message: m}}";

        tenant.client.merge(core + "pods/d/status", pod).expect(200);
        tenant.apply(core + "pods/d/status", pod).expect(200);

        JsonNode stored = admin.get(core + "pods/d").expect(200);
        assertMetadataUnchanged(stored);
        assertThat(stored.at("/spec/hostPID").asBoolean(false)).isFalse();
    }

    @Test
    void a_mirror_pod_needs_a_node_and_takes_no_ephemeral_containers() {
        String mirror = "metadata: {name: d, annotations: {kubernetes.io/config.mirror: h}}";
        pod(mirror, "").refused(422, "Invalid", "must set spec.nodeName");
        createPod(mirror, "nodeName: elsewhere, ");

        admin.strategic(core + "pods/d/ephemeralcontainers", "{spec: {ephemeralContainers: [{name: e, image: i}]}}")
                .refused(422, "Invalid", "static pods do not support ephemeral containers");
    }

    /** CVE-2020-8554: without a policy, external IPs are open to editors, as in Kubernetes; the status never is. */
    @Test
    void the_main_resource_does_not_write_the_load_balancer_status() {
        tenant.grant(rule("''", "services", "create, patch"));
        String service =
                "{metadata: {name: s}, spec: {clusterIP: None}, status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}";

        assertThat(tenant.client.post(core + "services", service).expect(201).at("/status/loadBalancer"))
                .isEmpty();
        assertThat(tenant.client.merge(core + "services/s", service).expect(200).at("/status/loadBalancer"))
                .isEmpty();
        tenant.client.merge(core + "services/s/status", service).refused(403, "Forbidden");
    }

    private String claimStatus() {
        String claims = "/apis/resource.k8s.io/v1/namespaces/" + tenant.namespace + "/resourceclaims";
        admin.post(
                        claims,
                        "{metadata: {name: c}, spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu}}]}}}")
                .expect(201);
        tenant.grant(rule("resource.k8s.io", "resourceclaims/status", "patch"));
        return claims + "/c/status?dryRun=All";
    }

    @Test
    void allocating_devices_needs_the_cluster_wide_binding_permission() {
        String status = claimStatus();
        String binding = rule("resource.k8s.io", "resourceclaims/binding", "patch");

        tenant.grant(binding);
        tenant.client.merge(status, ALLOCATION).refused(422, "Invalid", "resourceclaims/binding");
        tenant.grantClusterWide(binding);
        tenant.client.merge(status, ALLOCATION).expect(200);
    }

    @Test
    void device_status_needs_the_permission_for_its_driver() {
        String status = claimStatus();
        admin.merge(status.replace("?dryRun=All", ""), ALLOCATION).expect(200);
        String devices = "{status: {devices: [" + DEVICE + "]}}";

        tenant.grant(
                rule("resource.k8s.io", "resourceclaims/driver", "'arbitrary-node:patch'", "other.example.com"),
                rule("resource.k8s.io", "resourceclaims/driver", "'associated-node:patch'", "gpu.example.com"));
        tenant.client.merge(status, devices).refused(422, "Invalid", "resourceclaims/driver");

        admin.post(
                        RbacUser.RBAC + "namespaces/" + tenant.namespace + "/roles",
                        "{metadata: {name: driver}, rules: ["
                                + rule(
                                        "resource.k8s.io",
                                        "resourceclaims/status, resourceclaims/driver",
                                        "patch, 'associated-node:patch'")
                                + "]}")
                .expect(201);
        admin.post(
                        RbacUser.RBAC + "namespaces/" + tenant.namespace + "/rolebindings",
                        "{metadata: {name: driver}, roleRef: {kind: Role, name: driver}, subjects: [{kind: ServiceAccount, name: default}]}")
                .expect(201);
        driverOn("n2").merge(status, devices).refused(422, "Invalid", "resourceclaims/driver");
        driverOn("n1").merge(status, devices).expect(200);

        tenant.grant(rule("resource.k8s.io", "resourceclaims/driver", "'arbitrary-node:patch'", "gpu.example.com"));
        tenant.client.merge(status, devices).expect(200);
    }

    private TestClient driverOn(String node) {
        return SharedApiServer.client(ServiceAccountTokenAuthenticator.serviceAccount(
                tenant.namespace, "default", "", Map.of("authentication.kubernetes.io/node-name", List.of(node))));
    }
}
