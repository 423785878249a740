package org.nakhoda.apiserver.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.UriDecoder;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.JsonNode;

/** The past through the API: states as they were, the line of what happened, and differences. */
class HistoryApiTest {
    private static final String HISTORY = "/nakhoda/history/";

    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String core = "/api/v1/namespaces/" + namespace;
    private final String maps = core + "/configmaps";
    private final String here = "namespace=" + namespace;

    private static String revision(JsonNode object) {
        return object.at("/metadata/resourceVersion").asString();
    }

    private String map(String name, String rest) {
        return revision(admin.post(maps, "{metadata: {name: " + name + rest + "}, data: {k: one}}")
                .expect(201));
    }

    private String change(String name, String value) {
        return revision(
                admin.merge(maps + "/" + name, "{data: {k: " + value + "}}").expect(200));
    }

    private static JsonNode items(TestClient client, String query) {
        return client.get(HISTORY + "changes?" + query).expect(200).path("items");
    }

    /** Oldest first, each as its sort, its type and the name of its object. */
    private static List<String> line(TestClient client, String query) {
        List<String> line = new ArrayList<>();
        for (JsonNode item : items(client, query)) {
            line.add(
                    0,
                    item.path("what").asString() + " " + item.path("type").asString() + " "
                            + item.at("/object/name").asString());
        }
        return line;
    }

    private static List<String> names(JsonNode list) {
        return list.path("items")
                .valueStream()
                .map(item -> item.at("/metadata/name").asString())
                .toList();
    }

    private TestClient reader(String name, String rule) {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace;
        admin.post(rbac + "/roles", "{metadata: {name: " + name + "}, rules: [" + rule + "]}")
                .expect(201);
        admin.post(
                        rbac + "/rolebindings",
                        "{metadata: {name: " + name + "}, roleRef: {kind: Role, name: " + name
                                + "}, subjects: [{kind: User, name: " + name + "}]}")
                .expect(201);
        return SharedApiServer.client(new UserInfo(name, "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of()));
    }

    private static String ownedBy(JsonNode owner) {
        return ", ownerReferences: [{apiVersion: " + owner.path("apiVersion").asString() + ", kind: "
                + owner.path("kind").asString() + ", name: " + owner.at("/metadata/name") + ", uid: "
                + owner.at("/metadata/uid") + "}]";
    }

    private void event(String name, String kind, String about) {
        admin.post(
                        core + "/events",
                        "{metadata: {name: " + name + "}, type: Warning, reason: Odd, message: 'it is',"
                                + " involvedObject: {apiVersion: v1, kind: " + kind + ", namespace: " + namespace
                                + ", name: " + about + "}}")
                .expect(201);
    }

    @Test
    void an_object_opens_as_it_was_at_a_revision_or_a_time_also_after_its_deletion() {
        String first = map("a", "");
        String second = change("a", "two");
        admin.delete(maps + "/a").expect(200);
        JsonNode line = items(admin, here + "&resource=configmaps&name=a");

        assertThat(admin.get(maps + "/a?asOf=" + first)
                        .expect(200)
                        .at("/data/k")
                        .asString())
                .isEqualTo("one");
        assertThat(admin.get(maps + "/a?asOf=" + line.at("/1/time").asString()).revision())
                .isEqualTo(second);
        admin.get(maps + "/a?asOf=" + (Long.parseLong(first) - 1)).refused(404, "NotFound");
        admin.get(maps + "/a?asOf=" + line.at("/0/revision").asString()).refused(404, "NotFound");
        admin.get(maps + "/a?asOf=2020-01-01T00:00:00+01:00").refused(410, "Expired", "asOf", "it starts at 20");
    }

    @Test
    void a_list_is_as_it_was_with_selectors_pages_and_tables() {
        map("kept", ", labels: {story: past}");
        map("changed", ", labels: {story: past}");
        map("deleted", ", labels: {story: past}");
        String then = map("other", "");
        admin.merge(maps + "/changed", "{metadata: {labels: {story: null}}}").expect(200);
        change("changed", "two");
        admin.delete(maps + "/deleted").expect(200);
        map("later", ", labels: {story: past}");
        String asked = maps + "?labelSelector=story%3Dpast&asOf=" + then;

        JsonNode page = admin.get(asked + "&limit=2").expect(200);
        JsonNode rest = admin.get(
                        asked + "&continue=" + page.at("/metadata/continue").asString())
                .expect(200);

        assertThat(revision(page)).isEqualTo(then);
        assertThat(names(page)).containsExactly("changed", "deleted");
        assertThat(names(rest)).containsExactly("kept");
        assertThat(names(admin.get("/api/v1/configmaps?fieldSelector=metadata.name%3Ddeleted,metadata.namespace%3D"
                                + namespace + "&asOf=" + then)
                        .expect(200)))
                .containsExactly("deleted");
        assertThat(admin.get(asked, "application/json;as=Table;g=meta.k8s.io;v=v1")
                        .expect(200)
                        .path("rows"))
                .hasSize(3);
        assertThat(admin.get(asked, "application/vnd.kubernetes.protobuf").text())
                .startsWith("k8s")
                .contains("deleted");
        assertThat(admin.get(asked, "application/yaml").text()).contains("name: deleted");
    }

    @Test
    void a_change_says_who_made_it_with_which_program_and_to_which_fields() {
        map("a", "");
        TestClient editor = reader("editor", "{apiGroups: [''], resources: [configmaps], verbs: [patch]}");
        editor.merge(maps + "/a?fieldManager=pen", "{metadata: {labels: {a.b/c: d}}, data: {k: two}}")
                .expect(200);
        UserInfo jane = new UserInfo("jane\0", "", Set.of(UserInfo.GROUP_MASTERS), Map.of());
        UserInfo root = new UserInfo("root", "", Set.of(UserInfo.GROUP_MASTERS), Map.of());
        SharedApiServer.server()
                .handle(new ApiRequest(
                        "DELETE",
                        UriDecoder.path(maps + "/a"),
                        Map.of(),
                        Map.of("user-agent", "eraser/1.0"),
                        new byte[0],
                        new Credentials(null, null, jane),
                        root));

        JsonNode line = items(admin, here + "&resource=configmaps&name=a");

        assertThat(line.valueStream()
                        .map(item -> item.path("user").asString() + " "
                                + item.path("manager").asString()))
                .startsWith("jane? eraser", "editor pen");
        assertThat(line.at("/1/fields").valueStream().map(JsonNode::asString))
                .containsExactly("metadata.labels[\"a.b/c\"]", "data.k");
        assertThat(line.at("/1/object/resource").asString()).isEqualTo("configmaps");
    }

    @Test
    void a_tree_has_what_was_owned_at_any_depth_with_restarts_and_events() {
        JsonNode top = admin.post(maps, "{metadata: {name: top}}").expect(201);
        JsonNode middle = admin.post(maps, "{metadata: {name: middle" + ownedBy(top) + "}}")
                .expect(201);
        admin.post(
                        core + "/pods",
                        "{metadata: {name: leaf" + ownedBy(middle)
                                + "}, spec: {schedulerName: nobody, containers: [{name: web, image: web}]}}")
                .expect(201);
        String status = "{status: {containerStatuses: [{name: web, image: web, imageID: web, ready: false, %s}]}}";
        admin.merge(core + "/pods/leaf/status", status.formatted("restartCount: 0"))
                .expect(200);
        admin.merge(
                        core + "/pods/leaf/status",
                        status.formatted(
                                "restartCount: 1, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}"))
                .expect(200);
        event("of-leaf", "Pod", "leaf");
        event("of-top", "ConfigMap", "top");
        map("stranger", "");
        event("of-stranger", "ConfigMap", "stranger");
        admin.delete(core + "/events/of-top").expect(200);
        admin.delete(core + "/pods/leaf").expect(200);
        admin.delete(maps + "/middle").expect(200);
        String about = here + "&resource=configmaps&name=top";

        assertThat(line(admin, about)).containsExactly("object ADDED top", "event ADDED top");
        assertThat(line(admin, about + "&tree=true"))
                .containsExactly(
                        "object ADDED top",
                        "object ADDED middle",
                        "object ADDED leaf",
                        "status MODIFIED leaf",
                        "restart MODIFIED leaf",
                        "event ADDED leaf",
                        "event ADDED top",
                        "object DELETED leaf",
                        "object DELETED middle");
        assertThat(items(admin, about + "&tree=true&what=restart,event")
                        .valueStream()
                        .map(item -> item.path("note").asString() + " "
                                + item.path("warning").asBoolean(false)))
                .containsExactly("Odd: it is true", "Odd: it is true", "web: OOMKilled, exit code 137 false");
    }

    @Test
    void of_a_lease_the_holders_are_shown_and_no_renewal_though_each_is_a_state() {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
        admin.post(leases, "{metadata: {name: l}, spec: {holderIdentity: a}}").expect(201);
        String renewed = revision(admin.merge(leases + "/l", "{spec: {renewTime: '2026-01-01T00:00:00.000000Z'}}")
                .expect(200));
        admin.merge(leases + "/l", "{spec: {holderIdentity: b, renewTime: '2026-01-01T00:00:09.000000Z'}}")
                .expect(200);

        assertThat(line(admin, here + "&group=coordination.k8s.io&resource=leases"))
                .containsExactly("object ADDED l", "leadership MODIFIED l");
        assertThat(items(admin, here + "&what=leadership").at("/0/note").asString())
                .isEqualTo("b");
        assertThat(admin.get(leases + "/l?asOf=" + renewed).revision()).isEqualTo(renewed);
    }

    @Test
    void a_session_of_the_console_is_no_news() {
        String secrets = "/api/v1/namespaces/kube-system/secrets";
        admin.post(secrets, "{metadata: {name: " + namespace + "}, type: nakhoda.org/console-session}")
                .expect(201);
        admin.delete(secrets + "/" + namespace).expect(200);

        assertThat(line(admin, "namespace=kube-system&resource=secrets&name=" + namespace))
                .isEmpty();
    }

    @Test
    void pages_follow_each_other_back_to_a_moment() {
        String since = map("a", "");
        List<String> written =
                Stream.of("b", "c", "d", "e").map(value -> change("a", value)).toList();
        List<String> read = new ArrayList<>();
        int pages = 0;
        String next = "";
        do {
            JsonNode page = admin.get(HISTORY + "changes?resource=configmaps&name=a&limit=2&" + here + "&since=" + since
                            + "&before=" + next)
                    .expect(200);
            page.path("items").forEach(item -> read.add(0, item.path("revision").asString()));
            next = page.path("continue").asString();
            pages++;
        } while (!next.isEmpty());

        assertThat(read).isEqualTo(written);
        assertThat(pages).isEqualTo(2);
        String line = here + "&resource=configmaps&name=a&before=";
        JsonNode all = items(admin, line + "2999-01-01T00:00:00Z");
        assertThat(all).hasSize(5);
        assertThat(items(admin, line + all.at("/3/time").asString())).hasSize(2);
        assertThat(items(admin, line + "2020-01-01T00:00:00Z")).isEmpty();
    }

    @Test
    void a_difference_names_each_field_with_both_values() {
        String first = map("a", "");
        change("a", "two");
        String last = revision(admin.merge(maps + "/a", "{data: {more: three}}").expect(200));
        String asked = HISTORY + "difference?resource=configmaps&name=a&" + here;

        JsonNode whole = admin.get(asked + "&from=" + first).expect(200);

        assertThat(whole.path("changes")).isEqualTo(Json.parse("""
                [{"path": "data.k", "before": "one", "after": "two"}, {"path": "data.more", "before": null, "after": "three"}]"""));
        assertThat(whole.at("/from/revision").asString()).isEqualTo(first);
        assertThat(whole.at("/to/revision").asString()).isEqualTo(last);
        assertThat(whole.at("/to/user").asString()).isNotEmpty();
        assertThat(admin.get(asked).expect(200).path("changes")).hasSize(1);
        admin.get(asked.replace("name=a", "name=b")).refused(404, "NotFound", "\"b\"");
    }

    @Test
    void a_custom_resource_has_a_past_in_each_of_its_versions() {
        String group = namespace + ".example.org";
        String schema =
                "served: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}";
        admin.post(
                        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                        "{metadata: {name: boats." + group
                                + "}, spec: {group: " + group
                                + ", scope: Cluster, names: {plural: boats, kind: Boat}, versions: ["
                                + "{name: v1, storage: true, " + schema + "}, {name: v2, storage: false, " + schema
                                + "}]}}")
                .expect(201);
        String boats = "/apis/" + group + "/v2/boats";

        JsonNode boat = admin.post(boats, "{apiVersion: " + group + "/v2, kind: Boat, metadata: {name: b}, masts: 1}")
                .expect(201);
        admin.merge(boats + "/b", "{masts: 2}").expect(200);
        map("log", ownedBy(boat));
        String about = "group=" + group + "&resource=boats&name=b";

        assertThat(admin.get(boats + "/b?asOf=" + revision(boat)).expect(200)).isEqualTo(boat);
        assertThat(line(admin, about + "&tree=true"))
                .containsExactly("object ADDED b", "object MODIFIED b", "object ADDED log");
        assertThat(admin.get(HISTORY + "difference?" + about)
                        .expect(200)
                        .at("/changes/0/path")
                        .asString())
                .isEqualTo("masts");
        admin.delete("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats." + group)
                .expect(200);
    }

    @Test
    void everybody_sees_the_past_of_what_they_may_read_and_no_more() {
        String then = map("mine", "");
        map("theirs", "");
        event("of-mine", "ConfigMap", "mine");
        admin.post(core + "/secrets", "{metadata: {name: s}, stringData: {k: v}}")
                .expect(201);
        TestClient one =
                reader("one", "{apiGroups: [''], resources: [configmaps], resourceNames: [mine], verbs: [get]}");
        TestClient lister = reader("lister", "{apiGroups: [''], resources: [events, secrets], verbs: [list]}");
        String since = "since=" + (Long.parseLong(then) - 1);

        assertThat(line(one, since)).containsExactly("object ADDED mine");
        assertThat(line(lister, since))
                .containsSubsequence("event ADDED mine", "object ADDED s")
                .doesNotContain("object ADDED mine");
        one.get(maps + "/mine?asOf=" + then).expect(200);
        one.get(maps + "?asOf=" + then).refused(403, "Forbidden");
        one.get(HISTORY + "difference?resource=secrets&name=s&" + here)
                .refused(403, "Forbidden", "cannot get resource \"secrets\"");
    }

    @Test
    void a_right_in_a_namespace_does_not_reach_into_an_earlier_one_of_its_name() {
        String then = map("former", "");
        admin.delete(maps + "/former").expect(200);
        admin.delete(core).expect(200);
        for (int i = 0; i < 100 && admin.get(core).status() == 200; i++) {
            admin.put(core + "/finalize", "{metadata: {name: " + namespace + "}, spec: {finalizers: []}}");
        }
        admin.post("/api/v1/namespaces", "{metadata: {name: " + namespace + "}}")
                .expect(201);
        TestClient tenant = reader("tenant", "{apiGroups: [''], resources: [configmaps], verbs: [get, list]}");
        String now = map("own", "");

        tenant.get(maps + "/former?asOf=" + then).refused(403, "Forbidden", "was deleted after");
        tenant.get(maps + "?asOf=" + then).refused(403, "Forbidden", "was deleted after");
        tenant.get(HISTORY + "difference?resource=configmaps&name=former&from=" + then + "&" + here)
                .refused(403, "Forbidden");
        tenant.get(maps + "?asOf=" + now).expect(200);
        assertThat(line(tenant, here)).contains("object ADDED own").noneMatch(item -> item.endsWith("former"));
        admin.get(maps + "/former?asOf=" + then).expect(200);
    }

    @Test
    void what_makes_no_sense_is_refused_by_the_name_of_its_parameter() {
        String now = map("a", "");
        Map<String, String> refusals = Map.ofEntries(
                Map.entry(maps + "?asOf=yesterday", "asOf: \"yesterday\" is neither a revision nor a time"),
                Map.entry(maps + "/a?asOf=999999999999", "asOf: revision 999999999999 is in the future"),
                Map.entry(maps + "/a?asOf=2999-01-01T00:00:00Z", "is in the future"),
                Map.entry(maps + "?watch=true&asOf=" + now, "asOf cannot be watched"),
                Map.entry(maps + "?resourceVersion=1&asOf=" + now, "cannot be used together"),
                Map.entry(core + "/pods/a/log?asOf=" + now, "pods/log has no history"),
                Map.entry("/api/v1/componentstatuses?asOf=" + now, "componentstatuses has no history"),
                Map.entry(HISTORY + "changes?name=a", "resource is required"),
                Map.entry(HISTORY + "changes?resource=pods&name=a", "namespace is required"),
                Map.entry(HISTORY + "changes?tree=true", "tree requires"),
                Map.entry(HISTORY + "changes?namespace=%00", "namespace must not contain a NUL"),
                Map.entry(HISTORY + "changes?what=gossip", "what: \"gossip\" must be one of object, status"),
                Map.entry(HISTORY + "changes?limit=-1", "limit: \"-1\""),
                Map.entry(HISTORY + "changes?before=noon", "before: \"noon\""),
                Map.entry(HISTORY + "changes?since=noon", "since: \"noon\""),
                Map.entry(HISTORY + "changes?format=xml", "format: \"xml\""),
                Map.entry(HISTORY + "difference?resource=nodes", "resource and name are required"),
                Map.entry(HISTORY + "difference?resource=nodes&name=n&to=999999999999", "to: revision"));

        refusals.forEach((uri, words) -> admin.get(uri).refused(400, "BadRequest", words));
        admin.get(HISTORY + "changes?resource=deploy").refused(404, "NotFound", "api-resources");
        admin.delete(maps + "/a?asOf=" + now).refused(400, "BadRequest", "supported only for get and list");
        admin.get(maps + "/a").expect(200);
    }
}
