package org.nakhoda.apiserver.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TenantUsers;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.WatchReader;
import tools.jackson.databind.JsonNode;

/** Old revisions and the history show a caller no more than the caller's rights cover. */
class HistoryAuthorizationTest {
    private static final String READ =
            "{apiGroups: [''], resources: [secrets, namespaces], verbs: [get, list, watch, deletecollection]}";

    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String core = "/api/v1/namespaces/" + namespace;
    private final String secrets = core + "/secrets";

    /** Returns the revision. */
    private long secret(String name) {
        return revision(admin.post(secrets, "{metadata: {name: " + name + "}, stringData: {k: first}}")
                .expect(201));
    }

    private static long revision(JsonNode object) {
        return Long.parseLong(object.at("/metadata/resourceVersion").asString());
    }

    private void recreateNamespace() {
        admin.delete(secrets).expect(200);
        admin.delete(core).expect(200);
        for (int i = 0; i < 100 && admin.get(core).status() == 200; i++) {
            admin.put(core + "/finalize", "{metadata: {name: " + namespace + "}, spec: {finalizers: []}}");
        }
        admin.post("/api/v1/namespaces", "{metadata: {name: " + namespace + "}}")
                .expect(201);
    }

    private static void assertExpired(TestClient client, String watch) throws InterruptedException {
        try (WatchReader events = new WatchReader(client.watch(watch))) {
            assertThat(events.next().at("/object/code").asInt(0)).isEqualTo(410);
            assertThat(events.next()).isNull();
        }
    }

    private static void assertFirstEvent(TestClient client, String watch, String event) throws InterruptedException {
        try (WatchReader events = new WatchReader(client.watch(watch))) {
            assertThat(events.next(1)).containsExactly(event);
        }
    }

    @Test
    void a_revision_of_an_earlier_namespace_has_expired_for_the_next_team() throws Exception {
        long then = secret("former");
        recreateNamespace();
        TestClient tenant = TenantUsers.with(namespace, READ);
        String exact = secrets + "?resourceVersionMatch=Exact&resourceVersion=";
        String token = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString((then + "/" + namespace + "/a").getBytes(StandardCharsets.UTF_8));

        assertExpired(tenant, secrets + "?watch=1&resourceVersion=" + (then - 1));
        assertExpired(tenant, "/api/v1/watch/namespaces/" + namespace + "?resourceVersion=" + then);
        tenant.get(exact + then).refused(410, "Expired");
        tenant.get(secrets + "?limit=5&resourceVersion=" + then).refused(410, "Expired");
        tenant.get(secrets + "?continue=" + token).refused(410, "Expired");
        tenant.delete(secrets + "?dryRun=All&continue=" + token).refused(410, "Expired");

        TestClient everywhere = TenantUsers.everywhere(READ);
        assertThat(everywhere.get(exact + then).expect(200).path("items")).hasSize(1);
        assertFirstEvent(everywhere, secrets + "?watch=1&resourceVersion=" + (then - 1), "ADDED former");
    }

    @Test
    void the_next_team_reads_its_own_revisions_although_the_namespace_has_changed_since() throws Exception {
        recreateNamespace();
        TestClient tenant = TenantUsers.with(namespace, READ);
        long own = secret("own");
        admin.merge(core, "{metadata: {labels: {changed: later}}}").expect(200);

        assertThat(tenant.get(secrets + "?resourceVersionMatch=Exact&resourceVersion=" + own)
                        .expect(200)
                        .path("items"))
                .hasSize(1);
        assertFirstEvent(tenant, secrets + "?watch=1&resourceVersion=" + (own - 1), "ADDED own");
    }

    @Test
    void a_watch_of_the_former_team_ends_before_the_next_teams_objects() throws Exception {
        try (WatchReader former =
                        new WatchReader(TenantUsers.with(namespace, READ).watch(secrets + "?watch=1"));
                WatchReader everywhere =
                        new WatchReader(TenantUsers.everywhere(READ).watch(secrets + "?watch=1"))) {
            recreateNamespace();
            secret("next");

            assertThat(former.next()).isNull();
            assertThat(everywhere.next(1)).containsExactly("ADDED next");
        }
    }

    @Test
    void the_right_to_get_reveals_no_names() {
        secret("hidden");
        String changes = "/nakhoda/history/changes?resource=secrets&namespace=" + namespace;
        String get = "{apiGroups: [''], resources: [secrets, namespaces], verbs: [get]}";
        TestClient everywhere = TenantUsers.everywhere(get);

        for (TestClient getter : List.of(TenantUsers.with(namespace, get), everywhere)) {
            assertThat(getter.get(changes).expect(200).path("items")).isEmpty();
            assertThat(getter.get(changes + "&name=hidden").expect(200).path("items"))
                    .hasSize(1);
        }
        assertThat(everywhere
                        .get("/nakhoda/history/changes?resource=namespaces")
                        .expect(200)
                        .path("items"))
                .isEmpty();
    }

    @Test
    void a_node_reads_only_the_present_value_of_a_secret_that_it_mounts() throws Exception {
        long first = secret("mounted");
        long second = revision(
                admin.merge(secrets + "/mounted", "{stringData: {k: second}}").expect(200));
        secret("deleted");
        long deletion = revision(admin.get(secrets).expect(200));
        admin.delete(secrets + "/deleted").expect(200);
        admin.post(core + "/pods", """
            {metadata: {name: p}, spec: {nodeName: %s, containers: [{name: a, image: a}],
             volumes: [{name: a, secret: {secretName: mounted}}, {name: b, secret: {secretName: deleted, optional: true}}]}}""".formatted(namespace)).expect(201);
        TestClient node = SharedApiServer.client(new UserInfo(
                "system:node:" + namespace, "", Set.of(UserInfo.GROUP_NODES, UserInfo.GROUP_AUTHENTICATED), Map.of()));
        String mounted = secrets + "?fieldSelector=metadata.name=mounted";
        String deleted = secrets + "?fieldSelector=metadata.name=deleted";
        String subject = "?resource=secrets&name=mounted&namespace=" + namespace;
        long now = revision(node.get(mounted).expect(200));

        node.get(secrets + "/mounted?asOf=" + first).refused(403, "Forbidden");
        node.get(mounted + "&asOf=" + first).refused(403, "Forbidden");
        node.get("/nakhoda/history/difference" + subject).refused(403, "Forbidden");
        assertThat(node.get("/nakhoda/history/changes" + subject).expect(200).path("items"))
                .isEmpty();
        node.get(mounted + "&resourceVersionMatch=Exact&resourceVersion=" + first)
                .refused(410, "Expired");
        assertExpired(node, mounted + "&watch=1&resourceVersion=" + (first - 1));
        assertExpired(node, deleted + "&watch=1&resourceVersion=" + deletion);

        try (WatchReader changed = new WatchReader(node.watch(mounted + "&watch=1&resourceVersion=" + second));
                WatchReader created = new WatchReader(node.watch(deleted + "&watch=1&resourceVersion=" + now))) {
            admin.merge(secrets + "/mounted", "{stringData: {k: third}}").expect(200);
            secret("deleted");
            assertThat(changed.next(1)).containsExactly("MODIFIED mounted");
            assertThat(created.next(1)).containsExactly("ADDED deleted");
        }
        admin.delete(core + "/pods/p?gracePeriodSeconds=0");
    }
}
