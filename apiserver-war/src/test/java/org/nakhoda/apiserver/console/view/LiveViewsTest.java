package org.nakhoda.apiserver.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.testing.SampleApplication;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestHttpServer;
import org.nakhoda.apiserver.testing.WatchReader;

/** Views that are sent again when they have changed. */
@Timeout(120)
class LiveViewsTest {
    private static final String FAILING = "rows?version=v1&resource=pods&health=failing&limit=0&watch=true";

    @AutoClose
    private final SampleApplication shop = new SampleApplication();

    @Test
    void a_websocket_has_the_view_at_once_and_after_a_change() throws Exception {
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        try (TestHttpServer door = new TestHttpServer()) {
            WebSocket socket = door.client(HttpClient.Version.HTTP_1_1)
                    .newWebSocketBuilder()
                    .header("Authorization", "Bearer " + TestHttpServer.TOKEN)
                    .buildAsync(URI.create("wss://127.0.0.1:" + door.port() + shop.view(FAILING)), new Texts(messages))
                    .get();

            assertThat(Json.parse(messages.take()).path("matching").asInt()).isEqualTo(1);
            shop.crashes("web-2");
            assertThat(Json.parse(messages.take()).path("matching").asInt()).isEqualTo(2);
            socket.abort();
        }
    }

    @Test
    void a_view_ends_with_the_refusal_when_its_right_is_taken_away() throws Exception {
        TestClient user = shop.reader("{apiGroups: [''], resources: [pods], verbs: [list]}");
        try (WatchReader view = new WatchReader(user.watch(shop.view(FAILING)))) {
            assertThat(view.next().path("matching").asInt()).isEqualTo(1);

            SharedApiServer.admin()
                    .delete(shop.in("/apis/rbac.authorization.k8s.io/v1", "rolebindings/reader"))
                    .expect(200);
            shop.crashes("web-2");

            assertThat(view.next().path("reason").asString()).isEqualTo("Forbidden");
            assertThat(view.next()).isNull();
        }
    }

    @Test
    void a_view_ends_when_its_token_is_no_longer_valid() throws Exception {
        shop.make(shop.core("serviceaccounts"), "{metadata: {name: robot}}");
        shop.make(
                shop.in("/apis/rbac.authorization.k8s.io/v1", "rolebindings"),
                "{metadata: {name: robot}, roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ServiceAccount, name: robot, namespace: "
                        + shop.namespace + "}]}");
        String token = SharedApiServer.admin()
                .post(shop.core("serviceaccounts/robot/token"), "{}")
                .expect(201)
                .at("/status/token")
                .asString();
        TestClient robot = new TestClient(SharedApiServer.server(), new Credentials(null, token));
        try (WatchReader view = new WatchReader(robot.watch(shop.view(FAILING)))) {
            assertThat(view.next().path("matching").asInt()).isEqualTo(1);
            SharedApiServer.admin().delete(shop.core("serviceaccounts/robot")).expect(200);
            shop.crashes("web-2");
            assertThat(view.next().path("reason").asString("")).isEqualTo("Unauthorized");
            assertThat(view.next()).isNull();
        }
    }

    @Test
    void a_view_ends_after_its_timeout() throws Exception {
        try (WatchReader view =
                new WatchReader(SharedApiServer.admin().watch(shop.view("access?watch=true&timeoutSeconds=1")))) {
            while (view.next() != null) {
                // other tests add namespaces meanwhile
            }
        }
    }

    @Test
    void a_user_has_so_many_live_views_and_gets_back_those_that_are_closed_or_refused() {
        TestClient user = shop.reader("{apiGroups: [''], resources: [pods], verbs: [list]}");
        user.get(shop.view(FAILING + "&order=up")).refused(400, "BadRequest");
        List<FrameSource> open =
                Stream.generate(() -> user.watch(shop.view(FAILING))).limit(64).toList();

        user.get(shop.view(FAILING)).refused(429, "TooManyRequests", "64 live views");
        open.forEach(FrameSource::close);
        user.watch(shop.view(FAILING)).close();
    }

    private static final class Texts implements WebSocket.Listener {
        private final BlockingQueue<String> whole;
        private final StringBuilder begun = new StringBuilder();

        Texts(BlockingQueue<String> whole) {
            this.whole = whole;
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            begun.append(part);
            if (last) {
                whole.add(begun.toString());
                begun.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }
}
