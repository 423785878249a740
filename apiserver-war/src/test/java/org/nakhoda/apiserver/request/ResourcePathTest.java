package org.nakhoda.apiserver.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.apiserver.testing.SharedApiServer;

class ResourcePathTest {
    private static final ProxiedPathMatcher PROXIES = SharedApiServer.server();

    @ParameterizedTest
    @CsvSource({
        "/api/v1/namespaces/n/pods/p/proxy, 7",
        "/api/v1/namespaces/n/pods/https:p:443/proxy/a//b, 7",
        "/api/v1/namespaces/n/services/s/proxy/, 7",
        "/api/v1/namespaces/n/p%6Fds/p/%70roxy/a%2Fb, 7",
        "/api/v1/nodes/n1/proxy/metrics, 5",
        "/api/v1/watch/nodes/n1/proxy/metrics, 0",
        "/api/v1/namespaces/n/pods/proxy, 0",
        "/api/v1/namespaces/n/configmaps/c/proxy, 0",
        "/api/v1/namespaces/n/pods/p/proxyx, 0",
        "/apis/apps/v1/namespaces/n/pods/p/proxy, 0",
        "/api/v1/namespaces/n/pods/p/log, 0"
    })
    void a_proxy_is_recognized_however_its_path_is_encoded(String path, int segments) {
        assertThat(PROXIES.segments(UriDecoder.path(path, PROXIES))).isEqualTo(segments);
    }

    @Test
    void the_path_behind_a_proxy_stays_as_it_was_written() {
        assertThat(UriDecoder.path("/api/v1/nodes/n%31/proxy/a%2Fb//../%20/", PROXIES))
                .containsExactly("api", "v1", "nodes", "n1", "proxy", "a%2Fb", "", "..", "%20");
        assertThatThrownBy(() -> UriDecoder.path("/api/v1/nodes/n1/proxy/%zz", PROXIES))
                .hasMessageContaining("escape");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/nodes/a%2Fb/proxy/",
                "/api/v1/nodes//proxy",
                "/api/v1/namespaces//pods/p/proxy",
                "/api/v1/namespaces/own/../other/secrets",
                "/api/v1/namespaces/own/%2e%2E/other/secrets",
                "/api/v1/namespaces/own%2F..%2Fother/secrets",
                "/api/v1/namespaces/own/./secrets",
                "//api/v1/secrets",
                "/version/../api/v1/secrets",
                "/api/v1/namespaces/own/secrets//"
            })
    void empty_segments_dot_segments_and_encoded_slashes_are_rejected(String path) {
        assertThatThrownBy(() -> UriDecoder.path(path, PROXIES))
                .hasMessageContaining("has an empty or invalid segment");
    }
}
