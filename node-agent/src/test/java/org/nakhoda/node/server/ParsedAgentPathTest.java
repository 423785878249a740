package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsedAgentPathTest {
    /** The subresources are those that the kubelet checks for the path; none means that no token gives access. */
    @ParameterizedTest
    @CsvSource({
        "/healthz/syncloop, HEALTH, healthz proxy",
        "/pods/, PODS, pods proxy",
        "/configz, CONFIG, configz proxy",
        "/metrics?a=/exec/, METRICS, metrics",
        "/metrics%2Fcadvisor, CADVISOR_METRICS, metrics",
        "/stats/summary, SUMMARY, stats",
        "/metrics/../exec/a/b/c, OTHER_METRICS, metrics",
        "/stats/%2e%2e/logs/, OTHER_STATS, stats",
        "/exec/../metrics, EXEC, ''",
        "/logs, SYSTEM_LOGS, ''",
        "/containerLogs/a/b/c, CONTAINER_LOGS, ''",
        "/checkpoint/a/b/c, CHECKPOINT, ''",
        "/attach/a/b/c, ATTACH, ''",
        "/portForward/a/b, PORT_FORWARD, ''",
        "/metricsandmore, UNKNOWN, ''",
        "//metrics, UNKNOWN, ''",
        "/metrics%0A, UNKNOWN, ''",
        "https://node/metrics, UNKNOWN, ''",
        "/run/a/b/c, UNKNOWN, ''",
        "/debug/pprof/heap, UNKNOWN, ''",
        "/healthz/debug/pprof, UNKNOWN, ''"
    })
    void aPathIsAuthorizedAsTheEndpointThatServesIt(String uri, ParsedAgentPath.Endpoint endpoint, String subresources)
            throws HttpErrorException {
        assertThat(ParsedAgentPath.parse(uri).endpoint()).isEqualTo(endpoint);
        assertThat(String.join(" ", endpoint.subresources())).isEqualTo(subresources);
    }

    @Test
    void anInvalidEncodingIsABadRequest() {
        assertThatThrownBy(() -> ParsedAgentPath.parse("/metrics%zz")).isInstanceOf(HttpErrorException.class);
    }
}
