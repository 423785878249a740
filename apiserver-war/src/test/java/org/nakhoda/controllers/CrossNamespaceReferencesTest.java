package org.nakhoda.controllers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import org.nakhoda.apiserver.transport.invm.InVmControlPlane;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.write.SafeReferenceLookup;

/** Controllers and agents act with wide rights on names and uids that tenants wrote. */
class CrossNamespaceReferencesTest {
    private static final String POD_SPEC = "{schedulerName: none, containers: [{name: c, image: i}]}";

    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String maps = "/api/v1/namespaces/" + namespace + "/configmaps";

    @Test
    void a_pod_cannot_pose_as_a_replica_or_an_orphan_of_another_namespace() {
        String sets = "/apis/apps/v1/namespaces/" + namespace + "/replicasets";
        String pods = "/api/v1/namespaces/" + namespace + "/pods";
        String intruders = "/api/v1/namespaces/" + SharedApiServer.namespace() + "/pods";
        String uid = admin.post(
                        sets,
                        "{metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {app: web}},"
                                + " template: {metadata: {labels: {app: web}}, spec: " + POD_SPEC + "}}}")
                .expect(201)
                .at("/metadata/uid")
                .asString();
        // the garbage collector cannot look up an owner of an unknown kind, so it leaves these pods alone
        for (String claimed : List.of(uid, "/" + namespace, namespace)) {
            admin.post(
                            intruders,
                            "{metadata: {generateName: intruder-, labels: {app: web}, ownerReferences: [{apiVersion: example.com/v1,"
                                    + " kind: Unknown, name: web, controller: true, uid: '" + claimed + "'}]}, spec: "
                                    + POD_SPEC + "}")
                    .expect(201);
        }

        try (TestControllerManager controllers = new TestControllerManager()) {
            TestControllerManager.eventually(
                    "two replicas in the ReplicaSet's own namespace",
                    () -> admin.get(pods).expect(200).at("/items").size() == 2);
        } finally {
            admin.delete(sets);
            admin.delete(intruders);
        }
    }

    @Test
    void the_garbage_collector_reads_a_name_as_a_name() {
        String roles = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace + "/roles";
        String owner = admin.post(maps, "{metadata: {name: owner}}")
                .expect(201)
                .at("/metadata/uid")
                .asString();
        admin.post(roles, ownedBy("a?b#c d", "owner", owner)).expect(201);
        admin.post(roles, ownedBy("watching", "?watch=true", "1")).expect(201);
        admin.delete(maps + "/owner").expect(200);

        try (TestControllerManager controllers = new TestControllerManager()) {
            TestControllerManager.eventually(
                    "the deletion of both roles",
                    () -> admin.get(roles).expect(200).at("/items").isEmpty());
        }
    }

    @Test
    void a_reference_finds_only_the_object_of_exactly_that_name() {
        admin.post(maps, "{metadata: {name: a}}").expect(201);

        try (KubernetesClient client = client()) {
            var objects = client.configMaps().inNamespace(namespace);

            assertThat(SafeReferenceLookup.get(objects, "a")).isPresent();
            assertThat(List.of("a#b", "a?pretty=true", "a/", "%61", "/", "..", "a b", ""))
                    .allSatisfy(name -> assertThat(SafeReferenceLookup.get(objects, name))
                            .as(name)
                            .isEmpty());
        }
    }

    @Test
    void a_reference_may_contain_colons() {
        try (KubernetesClient client = client()) {
            // only a request that is sent can be forbidden
            assertThatThrownBy(() -> SafeReferenceLookup.get(client.rbac().clusterRoles(), "system:discovery"))
                    .hasMessageContaining("\"system:discovery\" is forbidden");
        }
    }

    @Test
    void an_object_that_breaks_an_index_does_not_stop_the_informer() {
        admin.post(maps, "{metadata: {name: bad}}").expect(201);
        admin.post(maps, "{metadata: {name: good}}").expect(201);

        try (KubernetesClient client = client();
                Informers informers = new Informers(client, SharedApiServer.executor())) {
            Informer<ConfigMap> informer = informers.of(ConfigMap.class);
            informer.index("name", map -> {
                if (map.getMetadata().getName().equals("bad")) {
                    throw new IllegalArgumentException("expected by the test");
                }
                return List.of(map.getMetadata().getNamespace());
            });
            informers.start();

            TestControllerManager.eventually("the first list", informer.synced().toCompletableFuture()::isDone);
            assertThat(informer.indexed("name", namespace))
                    .extracting(map -> map.getMetadata().getName())
                    .contains("good")
                    .doesNotContain("bad");
        }
    }

    private static KubernetesClient client() {
        return new InVmControlPlane(SharedApiServer.server()::handle, () -> true, SharedApiServer.executor())
                .clientFor("system:kube-controller-manager");
    }

    private static String ownedBy(String name, String owner, String uid) {
        return "{metadata: {name: '%s', ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: '%s', uid: '%s'}]}}"
                .formatted(name, owner, uid);
    }
}
