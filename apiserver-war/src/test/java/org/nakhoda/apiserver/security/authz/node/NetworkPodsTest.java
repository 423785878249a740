package org.nakhoda.apiserver.security.authz.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.WatchReader;
import tools.jackson.databind.JsonNode;

/** What nodes see of other nodes' pods. */
class NetworkPodsTest {
    private final TestClient admin = SharedApiServer.admin();
    private String namespace;
    private String pods;
    private String seen;
    private TestClient node;

    @BeforeEach
    void aPodOfAnotherNode() {
        namespace = SharedApiServer.namespace();
        pods = "/api/v1/namespaces/" + namespace + "/pods";
        seen = "/apis/nakhoda.org/v1/namespaces/" + namespace + "/networkpods";
        node = client("system:node:" + namespace + "-n1", UserInfo.GROUP_NODES);
        admin.post(pods, """
                metadata: {name: web, labels: {tier: front}, annotations: {note: secret-note}}
                spec:
                  automountServiceAccountToken: false
                  nodeName: far
                  initContainers:
                  - {name: once, image: i, ports: [{name: setup, containerPort: 1}]}
                  - {name: mesh, image: i, restartPolicy: Always, ports: [{name: admin, containerPort: 15000}]}
                  containers:
                  - name: a
                    image: secret-image
                    env: [{name: PASSWORD, value: secret-value}]
                    ports: [{name: http, containerPort: 8080}, {containerPort: 9090}]
                """).expect(201);
        status("{phase: Running, podIPs: [{ip: 10.244.7.5}], podIP: 10.244.7.5}");
    }

    private static TestClient client(String user, String group) {
        return SharedApiServer.client(new UserInfo(user, "", Set.of(group, UserInfo.GROUP_AUTHENTICATED), Map.of()));
    }

    private void status(String status) {
        admin.merge(pods + "/web/status", "{status: " + status + "}").expect(200);
    }

    private WatchReader watch(String query) {
        return new WatchReader(node.watch(seen + "?watch=1" + query));
    }

    @Test
    void a_node_sees_what_the_network_has_to_know_of_every_pod_and_nothing_else() {
        JsonNode pod = admin.get(pods + "/web").json();

        JsonNode list = node.get("/apis/nakhoda.org/v1/networkpods?labelSelector=tier%3Dfront")
                .expect(200);

        assertThat(list.path("kind").asString()).isEqualTo("NetworkPodList");
        JsonNode shown = find(list, "web");
        assertThat(Json.parse(shown.toString())).isEqualTo(Yaml.parse("""
                metadata:
                  {name: web, namespace: %s, uid: %s, resourceVersion: "%s", labels: {tier: front}}
                spec:
                  nodeName: far
                  containers:
                  - ports: [{name: http, protocol: TCP, containerPort: 8080}]
                  - ports: [{name: admin, protocol: TCP, containerPort: 15000}]
                status: {phase: Running, podIPs: [{ip: 10.244.7.5}]}
                """.formatted(
                        namespace,
                        pod.at("/metadata/uid").asString(),
                        pod.at("/metadata/resourceVersion").asString())));
        node.get("/api/v1/pods")
                .refused(403, "Forbidden", "can only list/watch pods with spec.nodeName field selector");
        node.get(pods + "/web").refused(403, "Forbidden", "no relationship found");
    }

    private JsonNode find(JsonNode list, String name) {
        for (JsonNode item : list.path("items")) {
            if (item.at("/metadata/namespace").asString().equals(namespace)
                    && item.at("/metadata/name").asString().equals(name)) {
                return item;
            }
        }
        throw new AssertionError(name + " is not in the list");
    }

    @Test
    void a_watch_goes_on_where_a_list_ended_and_tells_the_changes_that_it_shows() throws InterruptedException {
        try (WatchReader watch = watch(
                "&allowWatchBookmarks=true&resourceVersion=" + node.get(seen).revision())) {
            status("{conditions: [{type: Ready, status: 'True'}]}");
            admin.merge(pods + "/web", "{metadata: {annotations: {note: other}}}")
                    .expect(200);
            String relabelled = admin.merge(pods + "/web", "{metadata: {labels: {tier: back}}}")
                    .revision();
            admin.delete(pods + "/web?gracePeriodSeconds=0").expect(200);

            JsonNode event = watch.next();
            assertThat(event.path("type").asString()).isEqualTo("MODIFIED");
            assertThat(event.at("/object/kind").asString()).isEqualTo("NetworkPod");
            assertThat(event.at("/object/metadata/labels/tier").asString()).isEqualTo("back");
            assertThat(event.at("/object/metadata/resourceVersion").asString()).isEqualTo(relabelled);
            JsonNode last = watch.next();
            assertThat(last.path("type").asString()).isEqualTo("DELETED");
            assertThat(last.toString()).doesNotContain("secret");
        }
    }

    @Test
    void a_watch_may_begin_with_all_that_is_there() throws InterruptedException {
        try (WatchReader watch =
                watch("&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true")) {
            JsonNode first = watch.next();
            assertThat(first.path("type").asString()).isEqualTo("ADDED");
            assertThat(first.toString()).contains("10.244.7.5").doesNotContain("secret");
            JsonNode mark = watch.next();
            assertThat(mark.path("type").asString()).isEqualTo("BOOKMARK");
            assertThat(mark.at("/object/metadata/annotations/k8s.io~1initial-events-end")
                            .asString())
                    .isEqualTo("true");
        }
    }

    @Test
    void others_see_it_as_roles_say_and_nobody_writes_it() {
        admin.get(seen + "/web").expect(200);
        admin.get(seen + "/none").refused(404, "NotFound", "networkpods.nakhoda.org \"none\" not found");
        admin.delete(seen + "/web").refused(405, "MethodNotAllowed");
        admin.post(seen, "{metadata: {name: x}}").refused(405, "MethodNotAllowed");
        admin.merge(seen + "/web", "{metadata: {labels: {a: b}}}").refused(405, "MethodNotAllowed");

        TestClient mesh = client("mesh", "meshes");
        mesh.get(seen).refused(403, "Forbidden");
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace + "/";
        admin.post(
                        rbac + "roles",
                        "{metadata: {name: r}, rules: [{apiGroups: [nakhoda.org], resources: [networkpods], verbs: [list]}]}")
                .expect(201);
        admin.post(
                        rbac + "rolebindings",
                        "{metadata: {name: r}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: r},"
                                + " subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: mesh}]}")
                .expect(201);
        mesh.get(seen).expect(200);
        mesh.get(pods).refused(403, "Forbidden");
    }
}
