package org.nakhoda.apiserver.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints.Endpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.PercentEncoding;
import org.nakhoda.apiserver.request.UriDecoder;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;

/** Seeded property tests: users' text in a URL that the API server builds stays data. Nothing here opens a connection. */
class BuiltUrlsTest {
    private static final int ROUNDS = 2_000;
    private static final List<String> PIECES = List.of(
            "/",
            "//",
            "..",
            "?",
            "#",
            "&",
            "=",
            "@",
            ":",
            ";",
            "%2F",
            "%0a",
            "+",
            " ",
            "\r\n",
            "\0",
            "\\",
            "[",
            "]",
            "é",
            "𝄞",
            "a",
            "command=id",
            "192.0.2.9",
            "https://",
            "other.invalid",
            ":80");

    private final Random random = new Random(20261226);

    private String text() {
        return random.ints(1 + random.nextInt(6), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    @Test
    void an_agent_gets_exactly_the_container_and_the_command_that_were_asked_for() {
        AgentAddress agent = new AgentAddress("n", "192.0.2.7", 10250);
        for (int i = 0; i < ROUNDS; i++) {
            String container = "c" + text().replace("/", "");
            List<String> command = List.of(text(), text());
            ApiRequest request = new ApiRequest(
                    "POST",
                    List.of(),
                    Map.of("command", command, text(), List.of(text())),
                    Map.of(),
                    new byte[0],
                    new Credentials(null, null),
                    null);
            ResolvedPodTarget pod = new ResolvedPodTarget("own", "p", "n", "Running", List.of(container), List.of());

            URI uri = agent.uri(StreamKind.EXEC.agentPath(pod, request));

            assertThat(uri.getRawAuthority()).isEqualTo("192.0.2.7:10250");
            assertThat(UriDecoder.path(uri.getRawPath())).containsExactly("exec", "own", "p", container);
            assertThat(UriDecoder.query(uri.getRawQuery())).isEqualTo(Map.of("command", command));
        }
    }

    @Test
    void no_path_of_a_proxied_request_or_of_a_webhook_leads_to_another_server() {
        Endpoint endpoint = new Endpoint("2001:db8::7", 8443);
        for (int i = 0; i < ROUNDS; i++) {
            String path = text();

            URI uri = endpoint.uri("https", PercentEncoding.repaired(path));

            assertThat(uri.getRawAuthority()).as(path).isEqualTo("[2001:db8::7]:8443");
            assertThat(uri.getRawFragment()).as(path).isNull();
            assertThat(uri.toString()).matches("[!-~]+");
        }
    }

    @Test
    void an_address_is_the_whole_host_or_is_rejected() {
        for (int i = 0; i < ROUNDS; i++) {
            String address = text();
            URI uri;
            try {
                uri = new Endpoint(address, 8443).uri("https", "/path");
            } catch (IllegalArgumentException rejected) {
                continue;
            }
            assertThat(uri.getHost()).isIn(address, "[" + address + "]");
            assertThat(uri.getPort()).isEqualTo(8443);
            assertThat(uri.getRawPath()).isEqualTo("/path");
        }
    }

    @Test
    void a_redirect_to_a_path_of_a_pod_keeps_the_api_servers_host() {
        ProxyUrlRewriter links = new ProxyUrlRewriter("/api/v1/namespaces/own/pods/p/proxy", "192.0.2.7:80");
        for (int i = 0; i < ROUNDS; i++) {
            String path = "/a" + text();

            assertThat(links.moved(path)).isEqualTo(links.above() + path);
            assertThat(links.moved("http://192.0.2.7:80" + path)).isEqualTo(links.above() + path);
        }
    }
}
