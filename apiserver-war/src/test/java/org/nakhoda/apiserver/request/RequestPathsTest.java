package org.nakhoda.apiserver.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TenantUsers;
import org.nakhoda.apiserver.testing.TestClient;

/** An unusual path, query or body is rejected, or means the same to the authorizer and to the handler. */
class RequestPathsTest {
    private static final Map<String, String> WEBSOCKET = Map.of(
            "connection",
            "Upgrade",
            "upgrade",
            "websocket",
            "sec-websocket-version",
            "13",
            "sec-websocket-key",
            "a2V5");

    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String core = "/api/v1/namespaces/" + namespace;

    private TestClient tenant(String resources, String verbs) {
        return TenantUsers.with(
                namespace, "{apiGroups: ['*'], resources: [%s], verbs: [%s]}".formatted(resources, verbs));
    }

    private void pod(String name) {
        admin.post(
                        core + "/pods",
                        "{metadata: {name: " + name
                                + "}, spec: {schedulerName: nobody, containers: [{name: a, image: a}]}}")
                .expect(201);
    }

    @Test
    void no_cluster_scoped_resource_is_served_below_a_namespace() {
        TestClient owner = tenant("'*'", "'*'");
        String other = SharedApiServer.namespace();

        for (String path : List.of(
                "/namespaces",
                "/namespaces?watch=1",
                "/namespaces/" + other,
                "/namespaces/" + other + "/status",
                "/namespaces/" + namespace,
                "/nodes",
                "/persistentvolumes")) {
            owner.get(core + path).refused(404, "NotFound");
        }
        owner.get("/api/v1/watch/namespaces/" + namespace + "/namespaces").refused(404, "NotFound");
        owner.get("/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace + "/clusterroles")
                .refused(404, "NotFound");
        owner.delete(core + "/namespaces/" + other).refused(404, "NotFound");
        owner.merge(core + "/namespaces/" + other, "{metadata: {labels: {a: b}}}")
                .refused(404, "NotFound");
        owner.post(core + "/namespaces", "{metadata: {name: below}}").refused(404, "NotFound");
        owner.get(core).expect(200);
        owner.get(core + "/status").expect(200);
    }

    @Test
    void a_cluster_scoped_custom_resource_named_namespaces_is_no_exception() {
        String group = namespace + ".example.org";
        String definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
        admin.post(definitions, """
            {metadata: {name: namespaces.%s}, spec: {group: %s, scope: Cluster, names: {plural: namespaces, kind: Space},
             versions: [{name: v1, storage: true, served: true, schema: {openAPIV3Schema: {type: object}}}]}}""".formatted(group, group)).expect(201);
        String spaces = "/apis/" + group + "/v1/namespaces";
        admin.get(spaces).expect(200);

        tenant("'*'", "'*'").get(spaces + "/" + namespace + "/namespaces").refused(404, "NotFound");

        admin.delete(definitions + "/namespaces." + group).expect(200);
    }

    @Test
    void the_watch_prefix_leads_to_no_subresource_and_takes_no_writes() {
        pod("p");
        TestClient watcher = tenant("'*'", "watch");
        String pods = "/api/v1/watch/namespaces/" + namespace + "/pods";

        for (String subresource : List.of("exec", "attach", "portforward", "log", "proxy/", "status")) {
            watcher.send("GET", pods + "/p/" + subresource, WEBSOCKET, new byte[0])
                    .refused(404, "NotFound");
        }
        admin.delete(pods + "/p").refused(405, "MethodNotAllowed");
        watcher.watch(pods + "/p").close();
    }

    @Test
    void a_stream_needs_the_right_to_create_it() {
        pod("p");
        TestClient reader = TenantUsers.everywhere("{apiGroups: [''], resources: ['*'], verbs: [get, list, watch]}");

        for (String path : List.of(
                core + "/pods/p/exec",
                core + "/pods/p/attach",
                core + "/pods/p/portforward",
                "/api/v1/nodes/absent/proxy/exec/a/b/c")) {
            reader.send("GET", path, WEBSOCKET, new byte[0]).refused(403, "Forbidden", "cannot create");
        }
        reader.get("/api/v1/nodes/absent/proxy/metrics").refused(404, "NotFound", "absent");
    }

    @Test
    void a_subresource_is_served_only_where_and_how_it_is_declared() {
        pod("p");
        String review = "{spec: {user: a, nonResourceAttributes: {path: /, verb: get}}}";
        String reviews = "/apis/authorization.k8s.io/v1/subjectaccessreviews";

        tenant("pods/log", "create").post(core + "/pods/p/log", "{}").refused(405, "MethodNotAllowed");
        admin.get(core + "/pods/p/status/more").refused(404, "NotFound");
        admin.post(reviews + "/x/status", review).refused(404, "NotFound");
        admin.post(reviews + "/x", review).refused(405, "MethodNotAllowed");
        admin.post(reviews, review).expect(201);
    }

    @Test
    void a_right_to_one_name_shows_no_other_object() {
        String maps = core + "/configmaps";
        admin.post(maps, "{metadata: {name: mine}}").expect(201);
        admin.post(maps, "{metadata: {name: theirs}}").expect(201);
        TestClient one = TenantUsers.with(
                namespace, "{apiGroups: [''], resources: [configmaps], resourceNames: [mine], verbs: ['*']}");

        for (String query : List.of(
                "?fieldSelector=metadata.name=mine",
                "/?fieldSelector=metadata.name==mine",
                "?fieldSelector=metadata.name=mine&fieldSelector=metadata.name=theirs",
                "?fieldSelector=metadata.name!=x,metadata.name=mine")) {
            assertThat(one.get(maps + query).expect(200).path("items").findValuesAsString("name"))
                    .containsExactly("mine");
        }
        for (String other : List.of(
                "?fieldSelector=&fieldSelector=metadata.name=mine",
                "?fieldSelector=metadata.name!=mine",
                "?fieldSelector=metadata.name=theirs,metadata.name=mine",
                "?a=b;fieldSelector=metadata.name=mine",
                "?fieldSelector=metadata.name!=a%5C,metadata.name=mine",
                "/mine;a",
                "/theirs?fieldSelector=metadata.name=mine")) {
            one.get(maps + other).refused(403, "Forbidden");
        }
        one.get("/api/v1/watch/namespaces/" + namespace + "/configmaps?fieldSelector=metadata.name=mine")
                .refused(403, "Forbidden");
        one.delete(maps + "?fieldSelector=metadata.name=mine").refused(403, "Forbidden");
        one.send("LIST", maps + "/mine", Map.of(), new byte[0]).refused(405, "MethodNotAllowed");
    }

    @Test
    void a_body_cannot_name_another_object_than_the_path() {
        pod("p");
        pod("q");
        String other = SharedApiServer.namespace();
        String maps = core + "/configmaps";
        admin.post(maps, "{metadata: {name: mine}}").expect(201);

        for (String metadata : List.of("{name: theirs}", "{name: mine, namespace: " + other + "}")) {
            String body = "{apiVersion: v1, kind: ConfigMap, metadata: " + metadata + "}";
            admin.put(maps + "/mine", body).refused(400, "BadRequest");
            admin.merge(maps + "/mine", body).refused(400, "BadRequest");
            admin.send(
                            "PATCH",
                            maps + "/mine?fieldManager=m",
                            Map.of("content-type", "application/apply-patch+yaml"),
                            body.getBytes(StandardCharsets.UTF_8))
                    .refused(400, "BadRequest");
        }
        admin.post(maps, "{metadata: {name: new, namespace: " + other + "}}").refused(400, "BadRequest");
        for (String metadata : List.of("{name: q}", "{name: p, namespace: " + other + "}")) {
            admin.post(core + "/pods/p/binding", "{metadata: " + metadata + ", target: {name: n}}")
                    .refused(400, "BadRequest");
            admin.post(core + "/pods/p/eviction", "{metadata: " + metadata + "}")
                    .refused(400, "BadRequest");
            admin.merge(core + "/pods/p/status", "{metadata: " + metadata + "}").refused(400, "BadRequest");
        }
        admin.post(core + "/bindings", "{metadata: {name: p, namespace: " + other + "}, target: {name: n}}")
                .refused(400, "BadRequest");
        admin.post(core + "/serviceaccounts/default/token", "{metadata: {namespace: " + other + "}}")
                .refused(400, "BadRequest");
        admin.put(core + "/finalize", "{metadata: {name: " + other + "}}").refused(400, "BadRequest");
    }
}
