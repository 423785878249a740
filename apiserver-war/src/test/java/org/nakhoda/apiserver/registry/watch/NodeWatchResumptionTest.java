package org.nakhoda.apiserver.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.apiserver.memory.MemoryStore;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.WatchReader;
import tools.jackson.databind.JsonNode;

/** A watch by an indexed field that begins before what the master has in memory. */
class NodeWatchResumptionTest {

    private static final RequestInfo TARGET = new RequestInfo("watch", "", "v1", "pods", "", "", "", List.of());
    private static final AccessPeriodGuard GUARD = new AccessPeriodGuard() {
        @Override
        public void requireAccessSince(Revision revision) {}

        @Override
        public boolean isOutlived() {
            return false;
        }
    };

    private final MemoryStore store = new MemoryStore();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stopTimer() {
        timer.shutdownNow();
    }

    @Test
    void a_node_is_told_to_list_and_another_client_gets_the_history() throws InterruptedException {
        Revision first = putPod("a");
        Revision second = putPod("b");
        store.expireEarlierLists();
        putPod("c");

        assertThat(firstEvent(UserInfo.GROUP_NODES, first).at("/object/code").asInt())
                .isEqualTo(410);
        assertThat(firstEvent(UserInfo.GROUP_NODES, second)
                        .at("/object/metadata/labels/state")
                        .asString())
                .isEqualTo("c");
        assertThat(firstEvent(UserInfo.GROUP_MASTERS, first)
                        .at("/object/metadata/labels/state")
                        .asString())
                .isEqualTo("b");
    }

    private Revision putPod(String state) {
        return store.put(
                        "",
                        "pods",
                        "{'metadata': {'namespace': 'n', 'name': 'one', 'labels': {'state': '" + state + "'}}}")
                .revision();
    }

    private JsonNode firstEvent(String group, Revision after) throws InterruptedException {
        ApiRequest request = new ApiRequest(
                "GET",
                List.of("api", "v1", "pods"),
                Map.of("resourceVersion", List.of(after.toString()), "fieldSelector", List.of("metadata.name=one")),
                Map.of(),
                new byte[0],
                new Credentials(null, null),
                new UserInfo("caller", "", Set.of(group), Map.of()));
        ResourceType pods =
                BuiltinCatalogue.instance().storage(GroupResource.core("pods")).orElseThrow();
        ApiResponse response = new WatchHandler(store, timer).handle(request, TARGET, pods, GUARD);
        try (WatchReader watch = new WatchReader(((ApiResponse.Body.Frames) response.body()).source())) {
            return watch.next();
        }
    }
}
