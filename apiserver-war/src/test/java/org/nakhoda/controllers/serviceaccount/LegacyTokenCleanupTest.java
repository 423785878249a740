package org.nakhoda.controllers.serviceaccount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.TestControllerManager.eventually;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.transport.invm.InVmControlPlane;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import tools.jackson.databind.JsonNode;

/** Tokens that live in Secrets: their use is noted, and after years without any they end. */
class LegacyTokenCleanupTest {
    private static final String USED = "/metadata/labels/kubernetes.io~1legacy-token-last-used";
    private static final String INVALID = "/metadata/labels/kubernetes.io~1legacy-token-invalid-since";

    private final TestClient api = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String core = "/api/v1/namespaces/" + namespace;

    /** A Secret as former releases made them for each account, with the account's reference to it. */
    private String token(String secret) {
        api.post(core + "/serviceaccounts", "{metadata: {name: robot}, secrets: [{name: " + secret + "}]}")
                .expect(201);
        api.post(
                        core + "/secrets",
                        "{metadata: {name: " + secret + ", annotations: {kubernetes.io/service-account.name: robot}},"
                                + " type: kubernetes.io/service-account-token}")
                .expect(201);
        return api.post(
                        core + "/serviceaccounts/robot/token",
                        "{spec: {boundObjectRef: {apiVersion: v1, kind: Secret, name: " + secret + "}}}")
                .expect(201)
                .at("/status/token")
                .asString();
    }

    private boolean isGood(String token) {
        return api.post(
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {token: " + token + "}}")
                .expect(201)
                .at("/status/authenticated")
                .asBoolean(false);
    }

    private JsonNode secret(String name) {
        return api.get(core + "/secrets/" + name).json();
    }

    @Test
    void the_day_of_its_last_use_stands_on_the_secret() {
        LocalDate before = LocalDate.now(ZoneOffset.UTC);
        assertThat(isGood(token("kept"))).isTrue();

        eventually("the label", () -> secret("kept").at(USED).isString());

        assertThat(LocalDate.parse(secret("kept").at(USED).asString())).isBetween(before, before.plusDays(1));
    }

    @Test
    void a_token_that_nobody_uses_is_refused_after_a_year_and_deleted_after_another() {
        String token = token("forgotten");

        try (Cleaner cleaner = new Cleaner(Duration.ofDays(368))) {
            eventually("its invalidation", () -> secret("forgotten").at(INVALID).isString());
        }
        assertThat(isGood(token)).isFalse();
        eventually(
                "the note of the vain attempt",
                () -> secret("forgotten").at(USED).isString());

        try (Cleaner cleaner = new Cleaner(Duration.ofDays(2 * 368))) {
            eventually("its end", () -> api.get(core + "/secrets/forgotten").status() == 404);
        }
    }

    /** The controller alone, some time from now: the others would take all nodes for dead. */
    private static final class Cleaner implements AutoCloseable {
        private final InVmControlPlane plane =
                new InVmControlPlane(SharedApiServer.server()::handle, () -> true, SharedApiServer.executor());
        private final KubernetesClient client = plane.clientFor("system:kube-controller-manager");
        private final Informers informers = new Informers(client, SharedApiServer.executor());
        private final ControllerRunner<?> runner;

        Cleaner(Duration ahead) {
            runner = LegacyTokenCleaner.runner(new ControllerContext(
                    informers,
                    account -> plane.clientFor("system:serviceaccount:kube-system:" + account),
                    SharedApiServer.executor(),
                    () -> Instant.now().plus(ahead),
                    ReconcileObserver.NONE,
                    new MetricRegistry(),
                    new ControllerManagerConfig(Optional.empty(), Optional.empty(), Optional.empty())));
            runner.start();
            informers.start();
        }

        @Override
        public void close() {
            runner.stop();
            informers.close();
            client.close();
        }
    }

    @Test
    void replacing_the_token_in_a_secret_revokes_the_former_one() {
        token("rotated");
        String token = api.post(
                        core + "/serviceaccounts/robot/token",
                        "{spec: {expirationSeconds: 4294967296, boundObjectRef: {apiVersion: v1, kind: Secret, name: rotated}}}")
                .expect(201)
                .at("/status/token")
                .asString();
        api.merge(core + "/secrets/rotated", "{stringData: {token: " + token + "}}")
                .expect(200);
        assertThat(isGood(token)).isTrue();

        api.merge(core + "/secrets/rotated", "{data: {token: null}}").expect(200);

        assertThat(isGood(token)).isFalse();
    }
}
