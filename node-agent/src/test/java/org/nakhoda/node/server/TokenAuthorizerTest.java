package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authentication.UserInfoBuilder;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenAuthorizerTest {
    /** A cluster in which Prometheus may read metrics, and any other account the subresource of its name. */
    private static final class Cluster implements TokenAuthorizer.Reviews {
        private final List<String> asked = new ArrayList<>();
        private boolean allows = true;

        @Override
        public Optional<UserInfo> owner(String token) {
            asked.add(token);
            return token.endsWith("-token")
                    ? Optional.of(new UserInfoBuilder()
                            .withUsername(token.replace("-token", ""))
                            .build())
                    : Optional.empty();
        }

        @Override
        public boolean mayGet(UserInfo user, String subresource) {
            return allows && subresource.equals(user.getUsername().replace("prometheus", "metrics"));
        }
    }

    private final Cluster cluster = new Cluster();
    private Instant now = Instant.parse("2026-11-22T12:00:00Z");
    private final TokenAuthorizer access = new TokenAuthorizer(cluster, () -> now);

    private void check(String authorization, String path) throws HttpErrorException {
        access.check(authorization, ParsedAgentPath.parse(path).endpoint());
    }

    private void refused(HttpResponseStatus status, String authorization, String path) {
        assertThatThrownBy(() -> check(authorization, path))
                .isInstanceOfSatisfying(HttpErrorException.class, problem -> assertThat(problem.status())
                        .isEqualTo(status));
    }

    @Test
    void anAccountReadsWhatTheClustersRulesLetItRead() throws HttpErrorException {
        check("Bearer prometheus-token", "/metrics/cadvisor");
        check("Bearer prometheus-token", "/metrics");

        refused(HttpResponseStatus.FORBIDDEN, "Bearer prometheus-token", "/stats/summary");
        refused(HttpResponseStatus.FORBIDDEN, "Bearer other-token", "/metrics/cadvisor");
        refused(HttpResponseStatus.UNAUTHORIZED, "Bearer invented", "/metrics/cadvisor");
        refused(HttpResponseStatus.UNAUTHORIZED, null, "/metrics/cadvisor");
    }

    @Test
    void aTokenOpensNeitherStreamsNorLogs() {
        for (String path : List.of(
                "/exec/shop/cart/web",
                "/checkpoint/shop/cart/web",
                "/logs/",
                "/containerLogs/shop/cart/web",
                "/metricsandmore")) {
            refused(HttpResponseStatus.UNAUTHORIZED, "Bearer prometheus-token", path);
        }
        assertThat(cluster.asked).isEmpty();
    }

    @Test
    void podsAreReadByTheirOwnSubresourceOrByThatOfTheProxy() throws HttpErrorException {
        check("Bearer pods-token", "/pods");
        check("Bearer proxy-token", "/pods");

        refused(HttpResponseStatus.FORBIDDEN, "Bearer prometheus-token", "/pods");
        refused(HttpResponseStatus.FORBIDDEN, "Bearer pods-token", "/configz");
        refused(HttpResponseStatus.FORBIDDEN, "Bearer proxy-token", "/metrics");
        refused(HttpResponseStatus.UNAUTHORIZED, "Bearer proxy-token", "/exec/shop/cart/web");
    }

    @Test
    void theClusterIsNotAskedAtEveryScrapeButSoonEnough() throws HttpErrorException {
        check("Bearer prometheus-token", "/metrics/cadvisor");
        check("Bearer prometheus-token", "/metrics/probes");
        assertThat(cluster.asked).hasSize(1);

        cluster.allows = false;
        now = now.plus(Duration.ofMinutes(3));
        refused(HttpResponseStatus.FORBIDDEN, "Bearer prometheus-token", "/metrics/cadvisor");
    }
}
