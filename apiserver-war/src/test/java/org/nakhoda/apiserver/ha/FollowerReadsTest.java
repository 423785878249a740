package org.nakhoda.apiserver.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.HaApiServers;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import org.nakhoda.apiserver.testing.WatchReader;
import org.nakhoda.controllers.ControllerManager;

/** What a master that follows shows, and how it says whether it is well. */
@Timeout(120)
class FollowerReadsTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private HaApiServers cluster;
    private HaApiServers.Node leader;
    private HaApiServers.Node follower;

    @BeforeEach
    void start() throws Exception {
        cluster = new HaApiServers();
        leader = cluster.node("a");
        follower = cluster.node("b");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String write(String name) {
        return leader.admin()
                .post(MAPS, "{metadata: {name: " + name + "}}")
                .expect(201)
                .at("/metadata/resourceVersion")
                .asString();
    }

    @Test
    void a_read_that_names_no_revision_waits_for_all_that_was_acknowledged() {
        follower.store.hold(true);
        write("m");

        var cached = follower.admin().get(MAPS + "/m?resourceVersion=0");
        CompletableFuture<TestClient.Answer> get =
                CompletableFuture.supplyAsync(() -> follower.admin().get(MAPS + "/m"));
        CompletableFuture<TestClient.Answer> list =
                CompletableFuture.supplyAsync(() -> follower.admin().get(MAPS));
        CompletableFuture<TestClient.Answer> view = CompletableFuture.supplyAsync(
                () -> follower.admin().get("/nakhoda/views/rows?version=v1&resource=configmaps"));
        follower.store.hold(false);

        assertThat(cached.status()).isEqualTo(404);
        assertThat(view.join().text()).contains("\"m\"");
        get.join().expect(200);
        assertThat(list.join().text()).contains("\"m\"");
    }

    @Test
    void a_right_that_a_lagging_follower_still_knows_does_not_reach_into_the_next_namespace() {
        TestClient admin = leader.admin();
        String namespace = "/api/v1/namespaces/reused";
        String bindings = "/apis/rbac.authorization.k8s.io/v1/namespaces/reused/rolebindings";
        admin.post("/api/v1/namespaces", "{metadata: {name: reused}}").expect(201);
        admin.post(
                        bindings,
                        "{metadata: {name: b}, roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: former}]}")
                .expect(201);
        TestClient former = new TestClient(follower.server::handle, new UserInfo("former", "", Set.of(), Map.of()));
        follower.admin().get(bindings + "/b").expect(200);
        former.get(namespace + "/secrets").expect(200);

        follower.store.hold(true);
        admin.delete(bindings + "/b").expect(200);
        admin.delete(namespace).expect(200);
        admin.put(namespace + "/finalize", "{metadata: {name: reused}, spec: {finalizers: []}}")
                .expect(200);
        admin.post("/api/v1/namespaces", "{metadata: {name: reused}}").expect(201);
        admin.post(namespace + "/secrets", "{metadata: {name: next}}").expect(201);
        CompletableFuture<TestClient.Answer> list = new CompletableFuture<>();
        Thread reader = new Thread(() -> list.complete(former.get(namespace + "/secrets")));
        reader.start();
        while (reader.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        follower.store.hold(false);

        assertThat(list.join().status()).isIn(403, 503);
    }

    @Test
    void a_read_of_a_revision_that_is_still_to_come_waits_for_it() {
        follower.store.hold(true);
        String revision = write("m");

        CompletableFuture<TestClient.Answer> get =
                CompletableFuture.supplyAsync(() -> follower.admin().get(MAPS + "/m?resourceVersion=" + revision));
        CompletableFuture<TestClient.Answer> exact = CompletableFuture.supplyAsync(
                () -> follower.admin().get(MAPS + "?resourceVersionMatch=Exact&resourceVersion=" + revision));
        follower.store.hold(false);

        get.join().expect(200);
        exact.join().expect(200);
    }

    @Test
    void a_revision_that_does_not_come_is_too_large_in_the_end() {
        String future = Long.toString(follower.store.revision().value() + 1000);

        follower.admin().get(MAPS + "?resourceVersion=" + future).refused(504, "Timeout", "Too large resource version");
        leader.admin().get(MAPS + "?resourceVersion=" + future).refused(504, "Timeout", "Too large resource version");
    }

    @Test
    void a_watch_goes_on_where_another_master_left_off() throws Exception {
        follower.store.hold(true);
        String revision = write("before");

        CompletableFuture<FrameSource> watch = CompletableFuture.supplyAsync(
                () -> follower.admin().watch(MAPS + "?watch=true&resourceVersion=" + revision));
        follower.store.hold(false);
        try (FrameSource events = watch.join()) {
            write("after");
            WatchReader reader = new WatchReader(events);
            assertThat(reader.next().at("/object/metadata/name").asString()).isEqualTo("after");
        }
    }

    @Test
    void while_nobody_can_say_what_is_newest_only_old_states_are_shown() {
        write("m");
        cluster.lead(null, 0);

        var refused = follower.admin().get(MAPS + "/m");

        refused.refused(503, "ServiceUnavailable", "cannot serve a consistent read");
        assertThat(refused.headers()).containsEntry("Retry-After", "1");
        follower.admin().get(MAPS + "/m?resourceVersion=0").expect(200);
    }

    @Test
    void it_is_ready_while_it_follows_and_is_up_to_date() {
        TestClient probe = follower.admin();

        assertThat(probe.get("/readyz").status()).isEqualTo(200);
        cluster.masters.trouble("b", "it is far behind");
        assertThat(probe.get("/readyz").status()).isEqualTo(500);
        assertThat(probe.get("/livez").status()).isEqualTo(200);
        cluster.masters.trouble("b", null);
        cluster.lead(null, 0);
        assertThat(probe.get("/readyz").status()).isEqualTo(500);
    }

    @Test
    void it_is_not_ready_while_its_database_fails() {
        follower.store.fault("the disk is full");

        TestControllerManager.eventually(
                "it is not ready", () -> follower.admin().get("/readyz").status() == 500);
        assertThat(follower.admin().get("/livez").status()).isEqualTo(200);
        follower.store.fault(null);

        TestControllerManager.eventually(
                "it is ready again", () -> follower.admin().get("/readyz").status() == 200);
    }

    @Test
    void its_components_work_exactly_while_it_leads_however_often_that_changes() {
        for (int epoch = 2; epoch < 8; epoch += 2) {
            cluster.lead("b", epoch);
            TestControllerManager.eventually("b works", follower.server::leading);
            assertThat(leader.server.leading()).isFalse();
            assertThat(follower.admin().get("/readyz").status()).isEqualTo(200);

            cluster.lead("a", epoch + 1);
            TestControllerManager.eventually("a works", leader.server::leading);
            assertThat(follower.server.leading()).isFalse();
        }
        follower.admin().post(MAPS, "{metadata: {name: m}}").expect(201);
    }

    @Test
    void its_controllers_look_while_it_follows_and_work_once_it_leads() {
        try (ControllerManager controllers = follower.controllers()) {
            controllers.followLeadership();
            leader.admin()
                    .post("/api/v1/namespaces", "{metadata: {name: team}}")
                    .expect(201);
            controllers.followLeadership();
            String account = "/api/v1/namespaces/team/serviceaccounts/default";
            assertThat(leader.admin().get(account).status()).isEqualTo(404);

            cluster.lead("b", 2);

            TestControllerManager.eventually("the account is made", () -> {
                controllers.followLeadership();
                return follower.admin().get(account).status() == 200;
            });
        }
    }

    @Test
    void it_warms_up_for_leading_by_itself_and_changes_nothing() throws Exception {
        String kind = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations";

        cluster.masters.delegate("b").warmUp();

        assertThat(follower.admin().get("/metrics").text().lines())
                .filteredOn(line -> line.startsWith("apiserver_request_total{")
                        && line.contains("resource=\"mutatingwebhookconfigurations\"")
                        && line.contains("code=\"201\""))
                .singleElement()
                .asString()
                .endsWith(" 250.0");
        assertThat(leader.asked).isEmpty();
        assertThat(leader.admin().get(kind).expect(200).path("items")).isEmpty();
    }

    @Test
    void the_kubernetes_service_leads_to_the_masters_that_are_well() {
        String endpoints = "/api/v1/namespaces/default/endpoints/kubernetes";

        assertThat(follower.admin().get(endpoints).expect(200).path("subsets")).hasSize(2);
        cluster.masters.trouble("b", "it does not answer");
        TestControllerManager.eventually(
                "b is taken out",
                () -> leader.admin().get(endpoints).expect(200).path("subsets").size() == 1);
        cluster.masters.trouble("b", null);
        TestControllerManager.eventually(
                "b is back",
                () -> leader.admin().get(endpoints).expect(200).path("subsets").size() == 2);
    }
}
