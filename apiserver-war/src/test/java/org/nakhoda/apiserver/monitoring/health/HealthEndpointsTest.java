package org.nakhoda.apiserver.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.discovery.Requests.get;
import static org.nakhoda.apiserver.discovery.Requests.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.TestRouters;

class HealthEndpointsTest {
    private String storeFault = "";
    private final ApiHandler routes = TestRouters.unguarded(new HealthEndpoints(
            List.of(HealthCheck.ping()),
            List.of(
                    new HealthCheck("store", () -> Optional.of(storeFault).filter(fault -> !fault.isEmpty())),
                    new HealthCheck("poststarthook/bootstrap", Optional::empty))));

    @Test
    void aHealthyServerSaysOk() {
        for (String path :
                List.of("/healthz", "/livez", "/readyz", "/readyz/store", "/readyz/poststarthook/bootstrap")) {
            assertThat(routes.handle(get(path)).status()).isEqualTo(200);
            assertThat(text(routes.handle(get(path)))).isEqualTo("ok");
        }
    }

    @Test
    void verboseListsEveryCheck() {
        assertThat(text(routes.handle(get("/readyz?verbose")))).isEqualTo("""
                        [+]ping ok
                        [+]store ok
                        [+]poststarthook/bootstrap ok
                        readyz check passed
                        """);
    }

    @Test
    void aFailureIsNamedButItsReasonIsNotGivenAway() {
        storeFault = "password wrong for 10.0.0.7";
        assertThat(routes.handle(get("/readyz")).status()).isEqualTo(500);
        assertThat(text(routes.handle(get("/readyz"))))
                .contains("[-]store failed: reason withheld", "readyz check failed")
                .doesNotContain("password");
        assertThat(routes.handle(get("/readyz/store")).status()).isEqualTo(500);
        assertThat(routes.handle(get("/livez")).status()).isEqualTo(200);
        storeFault = "";
        assertThat(routes.handle(get("/readyz")).status()).isEqualTo(200);
    }

    @Test
    void administratorsAndCallersOfTheSingleCheckAreToldTheReason() {
        storeFault = "password wrong for 10.0.0.7";

        assertThat(text(routes.handle(readyzAs(UserInfo.GROUP_MASTERS))))
                .contains("[-]store failed: " + storeFault + "\n");
        assertThat(text(routes.handle(readyzAs(UserInfo.GROUP_AUTHENTICATED)))).doesNotContain("password");
        assertThat(text(routes.handle(get("/readyz/store")))).isEqualTo("internal server error: " + storeFault + "\n");
    }

    private static ApiRequest readyzAs(String group) {
        UserInfo caller = new UserInfo("ada", "", Set.of(group), Map.of());
        return new ApiRequest("GET", List.of("readyz"), Map.of(), Map.of(), new byte[0], null, caller);
    }

    @Test
    void resultsAreCountedByCheckAndEndpoint() {
        routes.handle(get("/livez"));
        routes.handle(get("/readyz"));
        storeFault = "down";
        routes.handle(get("/readyz/store"));
        routes.handle(get("/readyz?exclude=store"));

        assertThat(text(routes.handle(get("/metrics/slis"))).lines())
                .contains(
                        "kubernetes_healthcheck{name=\"ping\",type=\"livez\"} 1.0",
                        "kubernetes_healthcheck{name=\"store\",type=\"readyz\"} 0.0",
                        "kubernetes_healthchecks_total{name=\"ping\",status=\"success\",type=\"readyz\"} 2.0",
                        "kubernetes_healthchecks_total{name=\"store\",status=\"success\",type=\"readyz\"} 1.0",
                        "kubernetes_healthchecks_total{name=\"store\",status=\"error\",type=\"readyz\"} 1.0",
                        "# TYPE process_start_time_seconds gauge");
    }

    @Test
    void aCheckThatThrowsFails() {
        HealthEndpoints throwing = new HealthEndpoints(
                List.of(new HealthCheck("x", () -> {
                    throw new IllegalStateException("closed");
                })),
                List.of());
        assertThat(throwing.all(get("/livez"), "livez").status()).isEqualTo(500);
    }

    @Test
    void checksCanBeExcluded() {
        storeFault = "down";
        assertThat(routes.handle(get("/readyz?exclude=store")).status()).isEqualTo(200);
        assertThat(text(routes.handle(get("/readyz?verbose&exclude=store&exclude=nothing"))))
                .contains("[+]store excluded: ok", "there is no nothing");
    }

    @Test
    void aCheckThatDoesNotExistIsNotFound() {
        assertThat(routes.handle(get("/livez/store")).status()).isEqualTo(404);
    }
}
