package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.apiserver.testing.AdmissionWebhookServer;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;

/** Many objects go in one transaction, and each as if it were deleted alone. */
@Timeout(120)
class DeleteCollectionTest {
    private static final String HOOKS = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    private static final String ALLOWED = "{allowed: true}";
    private static AdmissionWebhookServer hooks;

    private final TestClient api = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String secrets = "/api/v1/namespaces/" + namespace + "/secrets";
    private final String hook = "/" + namespace;

    @BeforeAll
    static void serve(@TempDir Path directory) throws Exception {
        hooks = new AdmissionWebhookServer(directory);
    }

    @AfterAll
    static void stop() {
        hooks.close();
    }

    @AfterEach
    void forgetHook() {
        api.delete(HOOKS + hook);
    }

    @Test
    void deletions_that_are_decided_during_one_commit_share_the_next() {
        create(numbered(100));
        ClusterStore store = SharedApiServer.server().store();
        Thread deleting = Thread.currentThread();
        AtomicBoolean counting = new AtomicBoolean(true);
        // by what is left before each: commits of other tests' controllers do not count
        List<Integer> left = new CopyOnWriteArrayList<>();
        store.observe((changes, took) -> {
            if (counting.get()) {
                left.add(store.list(GroupResource.core("secrets"), namespace)
                        .objects()
                        .size());
            }
            // a disk so slow that the request gets as far as it can
            while (counting.get() && !awaitsOutcome(deleting)) {
                Thread.yield();
            }
        });

        try {
            assertThat(names(api.delete(secrets))).hasSize(100);
        } finally {
            counting.set(false);
        }

        assertThat(left.stream().filter(count -> count > 0).distinct())
                .as("commits")
                .hasSizeBetween(1, 2);
        assertThat(names(api.get(secrets))).isEmpty();
    }

    private static boolean awaitsOutcome(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof CompletableFuture.AsynchronousCompletionTask;
    }

    @Test
    void more_than_can_be_under_way_are_all_deleted_and_answered_in_order() {
        create(numbered(300));

        assertThat(names(api.delete(secrets))).containsExactly(numbered(300));
        assertThat(names(api.get(secrets))).isEmpty();
    }

    @Test
    void finalizers_and_grace_periods_keep_their_own_objects() {
        String pods = "/api/v1/namespaces/" + namespace + "/pods";
        String pod = "{metadata: {%s}, spec: {nodeName: '%s', containers: [{name: c, image: i}]}}";
        api.post(pods, pod.formatted("name: a, finalizers: [example.com/hold]", ""))
                .expect(201);
        api.post(pods, pod.formatted("name: b", "")).expect(201);
        api.post(pods, pod.formatted("name: c", "far")).expect(201);

        assertThat(names(api.delete(pods + "?gracePeriodSeconds=77"))).containsExactly("a", "b", "c");

        assertThat(names(api.get(pods))).containsExactly("a", "c");
        assertThat(api.get(pods).json().findValuesAsString("deletionGracePeriodSeconds"))
                .containsExactly("0", "77");
    }

    @Test
    void a_dry_run_deletes_nothing() {
        create("a", "b");

        assertThat(names(api.delete(secrets + "?dryRun=All"))).containsExactly("a", "b");
        assertThat(names(api.get(secrets))).containsExactly("a", "b");
    }

    @Test
    void a_refusal_is_answered_when_those_before_it_are_gone_and_spares_those_after_it() {
        create("a", "b", "c", "d");
        admit(name -> name.equals("c") ? "{allowed: false, status: {code: 403}}" : ALLOWED);

        api.delete(secrets).expect(403);

        assertThat(names(api.get(secrets))).containsExactly("c", "d");
        assertThat(asked()).containsExactly("a", "b", "c");
    }

    @Test
    void an_object_that_changed_meanwhile_is_admitted_and_decided_anew() {
        create("a", "b", "c");
        admit(name -> {
            if (name.equals("b")) {
                api.merge(secrets + "/b", "{metadata: {finalizers: [example.com/hold]}}");
            }
            return ALLOWED;
        });

        assertThat(names(api.delete(secrets))).containsExactly("a", "b", "c");

        assertThat(names(api.get(secrets))).containsExactly("b");
        assertThat(api.get(secrets + "/b").json().path("metadata").has("deletionTimestamp"))
                .isTrue();
        assertThat(asked()).containsExactlyInAnyOrder("a", "b", "b", "c");
    }

    @Test
    void an_object_that_changes_every_time_is_a_conflict() {
        create("a");
        admit(name -> {
            api.merge(secrets + "/a", "{metadata: {labels: {turn: t" + asked().size() + "}}}");
            return ALLOWED;
        });

        api.delete(secrets).refused(409, "Conflict");

        assertThat(names(api.get(secrets))).containsExactly("a");
    }

    @Test
    void objects_that_went_meanwhile_are_left_out_of_the_answer() {
        List<String> going = List.of("a", "b");
        for (String name : going) {
            api.post(secrets, "{metadata: {name: " + name + ", finalizers: [example.com/hold]}}")
                    .expect(201);
            api.delete(secrets + "/" + name).expect(200);
        }
        create("c");
        admit(name -> {
            going.forEach(one -> api.merge(secrets + "/" + one, "{metadata: {finalizers: null}}"));
            return ALLOWED;
        });

        assertThat(names(api.delete(secrets + "?propagationPolicy=Orphan"))).containsExactly("c");
    }

    private static String[] numbered(int count) {
        return IntStream.range(0, count).mapToObj("s%03d"::formatted).toArray(String[]::new);
    }

    private void create(String... names) {
        for (String name : names) {
            api.post(secrets, "{metadata: {name: " + name + "}}").expect(201);
        }
    }

    private static List<String> names(TestClient.Answer list) {
        return list.expect(200)
                .path("items")
                .valueStream()
                .map(item -> item.at("/metadata/name").asString())
                .toList();
    }

    private List<String> asked() {
        return hooks.askedAt(hook).stream().map(DeleteCollectionTest::name).toList();
    }

    private static String name(JsonNode review) {
        return review.at("/oldObject/metadata/name").asString();
    }

    /** @param response of a webhook to the deletion of a secret, by its name */
    private void admit(UnaryOperator<String> response) {
        hooks.at(hook, review -> response.apply(name(review)));
        String configuration = """
                metadata: {name: %1$s}
                webhooks:
                - name: guard.example.com
                  clientConfig: %2$s
                  admissionReviewVersions: [v1]
                  sideEffects: None
                  timeoutSeconds: 30
                  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
                  rules: [{operations: [DELETE], apiGroups: [""], apiVersions: [v1], resources: [secrets]}]
                """;
        api.post(HOOKS, configuration.formatted(namespace, hooks.clientConfig(hook)))
                .expect(201);
    }
}
