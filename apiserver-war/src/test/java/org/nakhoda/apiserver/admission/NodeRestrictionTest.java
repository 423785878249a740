package org.nakhoda.apiserver.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.JsonNode;

/** The NodeRestriction plugin and the Node authorizer, rule by rule. The tables use dry runs and share their objects. */
class NodeRestrictionTest {
    private static final TestClient ADMIN = SharedApiServer.admin();
    private static final String NAME = SharedApiServer.namespace();
    private static final String ROOT = "/api/v1/namespaces/" + NAME + "/";
    private static final String OWN = "/api/v1/nodes/" + NAME;
    private static final TestClient NODE = node(NAME);
    private static final String DRY_RUN = "?dryRun=All";

    private static TestClient node(String name) {
        return SharedApiServer.client(new UserInfo(
                "system:node:" + name, "", Set.of(UserInfo.GROUP_NODES, UserInfo.GROUP_AUTHENTICATED), Map.of()));
    }

    @BeforeAll
    static void createObjects() {
        ADMIN.post("/api/v1/nodes", """
                metadata: {name: %s, labels: {node-restriction.kubernetes.io/pool: a}}
                spec: {unschedulable: true, taints: [{key: dedicated, effect: NoSchedule}]}
                """.formatted(NAME)).expect(201);
        ADMIN.post("/api/v1/persistentvolumes", """
                metadata: {name: %1$s}
                spec:
                  accessModes: [ReadWriteOnce]
                  capacity: {storage: 1Gi}
                  claimRef: {namespace: %1$s, name: data}
                  csi:
                    driver: d.example.com
                    volumeHandle: h
                    controllerPublishSecretRef: {namespace: %1$s, name: controller-publish}
                    controllerExpandSecretRef: {namespace: %1$s, name: controller-expand}
                    nodePublishSecretRef: {namespace: %1$s, name: node-publish}
                    nodeStageSecretRef: {namespace: %1$s, name: node-stage}
                    nodeExpandSecretRef: {namespace: %1$s, name: node-expand}
                """.formatted(NAME)).expect(201);
        ADMIN.post(ROOT + "persistentvolumeclaims", """
                metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 1Gi}}}
                """).expect(201);
        String pod = """
                metadata: {name: %s}
                spec:
                  nodeName: %s
                  containers: [{name: a, image: i, resources: {limits: {a.example/b: 1}}}]
                  resourceClaims: [{name: gpu, resourceClaimTemplateName: t}]
                  volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}]
                """;
        ADMIN.post(ROOT + "pods", pod.formatted("own", NAME, "data")).expect(201);
        ADMIN.post(ROOT + "pods", pod.formatted("foreign", NAME + "-other", "foreign"))
                .expect(201);
    }

    @AfterAll
    static void deleteObjects() {
        ADMIN.delete(ROOT + "pods?gracePeriodSeconds=0").expect(200);
        ADMIN.delete("/api/v1/persistentvolumes/" + NAME).expect(200);
        ADMIN.delete(OWN).expect(200);
    }

    /** @param denial part of the message; null if the request is allowed */
    private static void check(TestClient.Answer response, String denial) {
        if (denial == null) {
            assertThat(response.status()).as(response.text()).isIn(200, 201);
        } else {
            response.refused(403, "Forbidden", denial);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''      | {metadata: {ownerReferences: [{apiVersion: v1, kind: Namespace, name: x, uid: u}]}} | modify ownerReferences
            /status | {metadata: {ownerReferences: [{apiVersion: v1, kind: Namespace, name: x, uid: u}]}} | modify ownerReferences
            ''      | {spec: {taints: null}}                                               | modify taints
            ''      | {spec: {podCIDR: 10.0.0.0/8}}                                        | spec.podCIDRs
            ''      | {spec: {configSource: {configMap: {namespace: a, name: b, kubeletConfigKey: c}}}} | configSource
            ''      | {metadata: {labels: {node-restriction.kubernetes.io/pool: b}}}       | modify labels
            /status | {metadata: {labels: {node-restriction.kubernetes.io/pool: null}}}    | modify labels
            ''      | {metadata: {labels: {a.node-restriction.kubernetes.io/x: b}}}        | modify labels
            ''      | {metadata: {labels: {kubernetes.io/role: b}}}                        | modify labels
            ''      | {metadata: {labels: {k8s.io/x: b}}}                                  | modify labels
            ''      | {metadata: {labels: {failure-domain.kubernetes.io/zone: b}}}         | modify labels
            ''      | {metadata: {labels: {failure-domain.kubernetes.io/region: b}}}       | modify labels
            ''      | {metadata: {labels: {failure-domain.beta.kubernetes.io/zone: b}}}    |
            ''      | {metadata: {labels: {a.kubelet.kubernetes.io/x: b, example.com/x: b}}} |
            /status | {metadata: {annotations: {a: b}}}                                    |
            """)
    void updates_of_its_node(String subresource, String patch, String denial) {
        check(NODE.merge(OWN + subresource + DRY_RUN, patch), denial);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {metadata: {name: NEW}, spec: {taints: [{key: a, effect: NoSchedule}]}} |
            {metadata: {name: NEW-other}}                                 | not allowed to modify node
            {metadata: {generateName: NEW}}                               | not allowed to modify node
            {metadata: {name: NEW, labels: {node-role.kubernetes.io/x: z}}} | following labels
            {metadata: {name: NEW}, spec: {podCIDRs: [10.0.0.0/8]}}       | spec.podCIDRs
            """)
    void registration(String object, String denial) {
        String name = NAME + "-new";
        check(node(name).post("/api/v1/nodes" + DRY_RUN, object.replace("NEW", name)), denial);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: [{name: v, emptyDir: {}}, {name: w, hostPath: {path: /a}}]        |
            volumes: [{name: v, image: {reference: i}}, {name: w, nfs: {server: s, path: /a}}] |
            volumes: [{name: v, projected: {sources: [{downwardAPI: {items: []}}]}}]   |
            serviceAccountName: default                                                | service account
            imagePullSecrets: [{name: s}]                                              | secrets
            volumes: [{name: v, configMap: {name: m}}]                                 | configmaps
            volumes: [{name: v, cinder: {volumeID: i, secretRef: {name: s}}}]          | secrets
            volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]                | persistentvolumeclaims
            volumes: [{name: v, csi: {driver: d.example.com}}]                         | csi volume
            volumes: [{name: v, glusterfs: {endpoints: e, path: p}}]                   | glusterfs volume
            volumes: [{name: v, projected: {sources: [{podCertificate: {signerName: a.example/b, keyType: ED25519, credentialBundlePath: p}}]}}] | podCertificate projection
            """)
    void mirror_pods_reference_no_api_objects(String spec, String denial) {
        String uid = ADMIN.get(OWN).json().at("/metadata/uid").asString();
        check(NODE.post(ROOT + "pods" + DRY_RUN, """
                metadata:
                  name: mirror
                  annotations: {kubernetes.io/config.mirror: h}
                  ownerReferences: [{apiVersion: v1, kind: Node, name: %1$s, uid: %2$s, controller: true}]
                spec: {nodeName: %1$s, containers: [{name: a, image: i}], %3$s}
                """.formatted(NAME, uid, spec)), denial);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pods/own/status     | {status: {message: m}}        |
            pods/foreign/status | {status: {message: m}}        | spec.nodeName set to itself
            pods/own/status     | {metadata: {labels: {a: b}}}  | cannot update labels
            pods/own/status     | {status: {resourceClaimStatuses: [{name: gpu, resourceClaimName: c}]}} | resource claim
            pods/own/status     | {status: {extendedResourceClaimStatus: {resourceClaimName: c, requestMappings: [{containerName: a, resourceName: a.example/b, requestName: r}]}}} | extended resource claim
            pods/own            | {metadata: {labels: {a: b}}}  | cannot patch
            pods/own/resize     | {}                            | cannot patch
            pods/own/ephemeralcontainers | {}                   | cannot patch
            persistentvolumeclaims/data/status    | {status: {capacity: {storage: 2Gi}}}   |
            persistentvolumeclaims/data/status    | {status: {accessModes: [ReadWriteMany]}} | fields other than
            persistentvolumeclaims/data/status    | {metadata: {annotations: {a: b}}}      | fields other than
            persistentvolumeclaims/data/status    | {status: {modifyVolumeStatus: {status: Pending, targetVolumeAttributesClassName: c}}} | fields other than
            persistentvolumeclaims/data           | {metadata: {labels: {a: b}}}           | cannot patch
            persistentvolumeclaims/foreign/status | {status: {capacity: {storage: 2Gi}}}   | no relationship
            """)
    void updates_of_pods_and_claims(String path, String patch, String denial) {
        check(NODE.merge(ROOT + path + DRY_RUN, patch), denial);
    }

    @Test
    void a_finished_container_stays_terminated_when_its_node_runs_it_again() {
        String status = ROOT + "pods/rebooted/status";
        ADMIN.post(ROOT + "pods", """
                metadata: {name: rebooted}
                spec: {nodeName: %s, restartPolicy: OnFailure, initContainers: [{name: i, image: i}], containers: [{name: a, image: i}]}
                """.formatted(NAME)).expect(201);
        NODE.merge(status, "{status: {initContainerStatuses: [{name: i, state: {terminated: {exitCode: 0}}}]}}")
                .expect(200);
        String again = "{status: {message: new, initContainerStatuses: [{name: i, state: {running: {}}}]}}";

        ADMIN.merge(status, again).refused(422, "Invalid", "non-terminated state");
        JsonNode pod = NODE.merge(status, again).expect(200);

        assertThat(pod.at("/status/initContainerStatuses/0/state").propertyNames())
                .containsExactly("terminated");
        assertThat(pod.at("/status/message").asString()).isEqualTo("new");
    }

    @Test
    void a_node_evicts_only_its_own_pods() {
        check(NODE.post(ROOT + "pods/own/eviction" + DRY_RUN, "{metadata: {name: own}}"), null);
        check(NODE.post(ROOT + "pods/foreign/eviction" + DRY_RUN, "{metadata: {name: foreign}}"), "can only evict");
        NODE.post(ROOT + "pods/missing/eviction", "{metadata: {name: missing}}").refused(404, "NotFound");
    }

    @ParameterizedTest
    @CsvSource({
        "node-publish, 404",
        "node-stage, 404",
        "node-expand, 404",
        "controller-publish, 403",
        "controller-expand, 403"
    })
    void a_node_is_not_authorized_for_the_secrets_of_csi_controllers(String secret, int status) {
        NODE.get(ROOT + "secrets/" + secret).expect(status);
    }

    @ParameterizedTest
    @CsvSource({
        "pods/own/log",
        "pods/own/exec",
        "pods/own/status",
        "pods/own/scheduling",
        "pods/own/proxy",
        "pods/foreign",
        "pods?fieldSelector=spec.nodeName!%3Dx",
        "pods?fieldSelector=metadata.name%3Dforeign",
        "secrets?fieldSelector=metadata.name!%3Dnode-stage",
        "serviceaccounts",
        "persistentvolumeclaims",
        "events"
    })
    void a_node_does_not_read(String path) {
        NODE.get(ROOT + path).refused(403, "Forbidden");
    }

    @Test
    void a_second_field_selector_does_not_widen_the_authorized_one() {
        String own = "fieldSelector=spec.nodeName%3D" + NAME;
        String other = "fieldSelector=spec.nodeName%3D" + NAME + "-other";
        for (String query : new String[] {own + "&" + other, other + "&" + own}) {
            assertThat(NODE.get(ROOT + "pods?" + query).text()).doesNotContain("foreign");
        }
    }
}
