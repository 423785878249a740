package org.nakhoda.apiserver.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.WatchReader;
import tools.jackson.databind.JsonNode;

/** Compressed watches of nodes, which share their events. */
class WatchBroadcastTest {

    private static final String SLICES = "/apis/discovery.k8s.io/v1/endpointslices?excerpt=network&watch=1";

    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final List<WatchReader> watches = new ArrayList<>();

    @AfterEach
    void closeWatches() {
        watches.forEach(WatchReader::close);
    }

    @Test
    void each_node_gets_every_change_after_its_own_revision_once_and_in_order() throws InterruptedException {
        List<String> revisions = new ArrayList<>(List.of(create(0), create(1), create(2)));
        // these begin before the broadcast does
        for (String revision : revisions) {
            watch("&resourceVersion=" + revision);
        }
        for (int number = 3; number < 100; number++) {
            revisions.add(create(number));
            watch("&resourceVersion=" + revisions.get(number));
        }
        revisions.add(create(100));
        for (int first = 0; first < watches.size(); first++) {
            for (String revision : revisions.subList(first + 1, revisions.size())) {
                assertThat(nextOwn(watches.get(first))
                                .at("/object/metadata/resourceVersion")
                                .asString())
                        .as("watch %d", first)
                        .isEqualTo(revision);
            }
        }
    }

    @Test
    void initial_events_come_first_and_the_timeout_ends_the_watch_with_a_bookmark() throws InterruptedException {
        create(0);
        WatchReader watch = watch("&timeoutSeconds=2&allowWatchBookmarks=true");
        String revision = create(1);

        assertThat(nextOwn(watch).at("/object/metadata/name").asString()).isEqualTo("slice-0");
        assertThat(nextOwn(watch).at("/object/metadata/name").asString()).isEqualTo("slice-1");
        JsonNode last = watch.next();
        for (JsonNode event = last; event != null; event = watch.next()) {
            last = event;
        }
        assertThat(last.path("type").asString()).isEqualTo("BOOKMARK");
        assertThat(last.at("/object/metadata/resourceVersion").asLong())
                .isGreaterThanOrEqualTo(Long.parseLong(revision));
    }

    @Test
    void a_broadcast_begins_again_after_its_last_reader_has_left() throws InterruptedException {
        watch("&resourceVersion=" + create(0)).close();
        WatchReader watch = watch("&resourceVersion=" + create(1));
        create(2);

        assertThat(nextOwn(watch).at("/object/metadata/name").asString()).isEqualTo("slice-2");
    }

    private String create(int number) {
        return admin.post(
                        "/apis/discovery.k8s.io/v1/namespaces/" + namespace + "/endpointslices",
                        "{metadata: {name: slice-%d}, addressType: IPv4}".formatted(number))
                .expect(201)
                .at("/metadata/resourceVersion")
                .asString();
    }

    /** Skips what other tests write. */
    private JsonNode nextOwn(WatchReader watch) throws InterruptedException {
        JsonNode event = watch.next();
        while (!event.at("/object/metadata/namespace").asString("").equals(namespace)) {
            event = watch.next();
        }
        return event;
    }

    private WatchReader watch(String query) {
        UserInfo node = new UserInfo(
                "system:node:n" + watches.size(),
                "",
                Set.of(UserInfo.GROUP_NODES, UserInfo.GROUP_AUTHENTICATED),
                Map.of());
        ApiResponse response = SharedApiServer.client(node)
                .respond(
                        "GET",
                        SLICES + query,
                        Map.of("accept", ApiResponse.JSON, "accept-encoding", "gzip"),
                        new byte[0]);
        assertThat(response.headers()).containsEntry("Content-Encoding", "gzip");
        WatchReader watch =
                new WatchReader(((ApiResponse.Body.Frames) response.body()).source(), WatchBroadcastTest::gunzip);
        watches.add(watch);
        return watch;
    }

    private static byte[] gunzip(byte[] members) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(members))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
