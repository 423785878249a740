package org.nakhoda.apiserver.jaxrs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.apiserver.discovery.Requests;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.ResourcePath.Form;
import org.nakhoda.apiserver.request.UriDecoder;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestRouters;

/** How the resources' templates divide paths, and what the filters and the exception mapper do with requests that have no route. */
class RoutingTest {
    private static final ApiRouter ROUTER = SharedApiServer.server().router();
    private static final UserInfo ADMIN = new UserInfo("admin", "", Set.of(UserInfo.GROUP_MASTERS), Map.of());
    private static final UserInfo NO_RIGHTS = new UserInfo("no-rights", "", Set.of(), Map.of());

    @Test
    void the_templates_divide_every_path_as_kubernetes_does() {
        List<List<String>> paths = List.of(List.of("api", "v1"), List.of("apis", "apps", "v1"));
        paths = extended(paths, List.of("watch"));
        paths = extended(paths, List.of("namespaces"));
        paths = extended(paths, List.of("watch", "namespaces", "pods", "status"));
        paths = extended(paths, List.of("x", "finalize", "proxy"));
        paths = extended(paths, List.of("x", "status", "proxy"));
        paths = extended(paths, List.of("log", "proxy"));
        paths = extended(paths, List.of("a", ""));

        assertThat(paths).hasSizeGreaterThan(5_000);
        for (List<String> path : paths) {
            assertThat(ROUTER.match(path)).as("%s", path).isEqualTo(reference(path));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a;b=c",
                "a%2Fb",
                "%",
                "a b",
                "a+b",
                "!",
                "{name}",
                "a?b#c",
                "line\nbreak",
                "\u00e4\u20ac",
                "system:node",
                "Proxy",
                "watch;",
                "*",
                ".."
            })
    void characters_that_mean_something_to_jax_rs_are_part_of_a_name(String odd) {
        List<String> plain = List.of("apis", "apps", "v1", "namespaces", "n", "pods", "p", "proxy", "rest");
        for (int i = 0; i < plain.size(); i++) {
            for (String segment : List.of(odd, plain.get(i) + odd)) {
                List<String> path = new ArrayList<>(plain);
                path.set(i, segment);
                assertThat(ROUTER.match(path)).as("%s", path).isEqualTo(reference(path));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET | /nothing | 404 |",
                "GET | /metrics/more | 404 |",
                "POST | /apis/nothing | 404 |",
                "PUT | /api/v1/nothing | 404 |",
                "GET | /api/v1/nodes/n/status/more | 404 |",
                "POST | /apis/apps | 405 | GET, HEAD",
                "POST | /metrics | 405 | GET, HEAD",
                "OPTIONS | /metrics | 405 | GET, HEAD",
                "OPTIONS | /api/v1/nodes | 405 | DELETE, GET, HEAD, POST",
                "PUT | /api/v1/nodes | 405 | DELETE, GET, HEAD, POST",
                "POST | /api/v1/nodes/n | 405 | DELETE, GET, HEAD, PATCH, PUT",
                "DELETE | /api/v1/watch/nodes/n | 405 | DELETE, GET, HEAD, PATCH, PUT",
                "DELETE | /api/v1/nodes/n/status | 405 | GET, HEAD, PATCH, PUT"
            })
    void only_an_authorized_caller_learns_that_a_route_does_not_exist(
            String method, String path, int status, String allowed) {
        ApiResponse response = send(method, path, ADMIN);

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.headers().get("Allow")).isEqualTo(allowed);
        assertThat(Requests.json(response).path("kind").asString()).isEqualTo("Status");
        assertThat(send(method, path, NO_RIGHTS).status()).isEqualTo(403);
        assertThat(send(method, path, null).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HEAD | /console/api/oidc/callback | GET",
                "OPTIONS | /console/api/session | DELETE, GET, POST",
                "GET | /console/api/tickets | POST",
                "POST | /console/index.html | GET, HEAD",
                "OPTIONS | /console | GET, HEAD"
            })
    void the_console_serves_only_the_methods_that_it_declares(String method, String path, String allowed) {
        ApiResponse response = send(method, path, null);

        assertThat(response.status()).isEqualTo(405);
        assertThat(response.headers()).containsEntry("Allow", allowed);
    }

    @Test
    void a_seat_is_released_however_the_request_ends() {
        AtomicInteger held = new AtomicInteger();
        AtomicInteger taken = new AtomicInteger();
        FlowControl counting = (request, info, caller) -> new FlowControl.Flow() {
            @Override
            public Map<String, String> headers() {
                return Map.of();
            }

            @Override
            public FlowControl.Ticket enqueue(RequestInfo target, UserInfo user) {
                throw new AssertionError("there is a seat for every request");
            }

            @Override
            public FlowControl.Permit enter(RequestInfo target, UserInfo user, FlowControl.Waiter waiter) {
                taken.incrementAndGet();
                held.incrementAndGet();
                return held::decrementAndGet;
            }

            @Override
            public Optional<FlowControl.Permit> tryEnter() {
                return Optional.empty();
            }
        };
        Authorizer failing = attributes -> switch (attributes.user().name()) {
            case "exception" -> throw new IllegalStateException("expected by the test");
            case "overflow" -> throw new StackOverflowError("expected by the test");
            case "error" -> throw new LinkageError("expected by the test");
            default -> new Authorizer.Decision(true, "");
        };
        ApiRouter router = TestRouters.with(counting, failing);

        for (String user : List.of("exception", "overflow", "error", "allowed")) {
            for (String path : List.of("/version", "/nothing")) {
                ApiResponse response = router.handle(request("GET", path, new UserInfo(user, "", Set.of(), Map.of())));
                assertThat(response.status())
                        .as("%s at %s", user, path)
                        .isEqualTo(!user.equals("allowed") ? 500 : path.equals("/version") ? 200 : 404);
                assertThat(held).hasValue(0);
            }
        }
        assertThat(taken).hasValue(8);
    }

    private static ApiResponse send(String method, String path, UserInfo caller) {
        return ROUTER.handle(request(method, path, caller));
    }

    private static ApiRequest request(String method, String path, UserInfo caller) {
        return new ApiRequest(
                method, UriDecoder.path(path), Map.of(), Map.of(), new byte[0], new Credentials(null, null), caller);
    }

    /** Each path as it is, and with each of the segments appended. */
    private static List<List<String>> extended(List<List<String>> paths, List<String> segments) {
        List<List<String>> all = new ArrayList<>(paths);
        for (List<String> path : paths) {
            segments.forEach(segment ->
                    all.add(Stream.concat(path.stream(), Stream.of(segment)).toList()));
        }
        return all;
    }

    /** The rules of Kubernetes' RequestInfoFactory, written without templates. */
    private static Optional<ResourcePath> reference(List<String> path) {
        int size = path.size();
        boolean core = size >= 3 && path.get(0).equals("api");
        if (!core && !(size >= 4 && path.get(0).equals("apis"))) {
            return Optional.empty();
        }
        int at = core ? 2 : 3;
        String version = path.get(at - 1);
        boolean watch = path.get(at).equals("watch") && size > at + 1;
        if (watch) {
            at++;
        }
        String namespace = path.get(at).equals("namespaces") ? segment(path, at + 1) : "";
        boolean belowNamespace = path.get(at).equals("namespaces")
                && size > at + 2
                && !Set.of("status", "finalize").contains(path.get(at + 2));
        if (belowNamespace) {
            at += 2;
        }
        String resource = path.get(at);
        String subresource = segment(path, at + 2);
        int length = Math.min(size, at + 3);
        boolean routed = !(core && belowNamespace && resource.equals("namespaces"))
                && (length == size || subresource.equals("proxy"))
                && (!watch || subresource.isEmpty());
        Form form = !routed ? Form.UNROUTED : watch ? Form.WATCH : Form.PLAIN;
        return Optional.of(new ResourcePath(
                form,
                watch,
                core ? "" : path.get(1),
                version,
                namespace,
                resource,
                segment(path, at + 1),
                subresource,
                path.subList(length, size),
                length));
    }

    private static String segment(List<String> path, int index) {
        return index < path.size() ? path.get(index) : "";
    }
}
