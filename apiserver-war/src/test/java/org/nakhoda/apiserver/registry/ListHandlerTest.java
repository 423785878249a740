package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.memory.MemoryStore;
import org.nakhoda.apiserver.registry.ListHandler.Selected;
import org.nakhoda.apiserver.registry.history.HistoricalReads;
import org.nakhoda.apiserver.registry.watch.ReadBarrier;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.ListResult;

/** Over a store that keeps no state but the present one. */
class ListHandlerTest {
    private final MemoryStore store = new MemoryStore();
    private final ListHandler list = new ListHandler(store, new ReadBarrier(store), past(store));

    @BeforeEach
    void makeObjects() {
        for (String name : List.of("a", "b", "c", "d")) {
            put(name);
        }
    }

    private void put(String name) {
        store.put("", "configmaps", "{'metadata': {'namespace': 'n', 'name': '" + name + "'}}");
    }

    private Selected select(Map<String, List<String>> query) {
        return select(list, query, Instant.EPOCH);
    }

    private static Selected select(ListHandler list, Map<String, List<String>> query, Instant time) {
        ApiRequest request = new ApiRequest(
                "GET", List.of("api", "v1", "namespaces", "n", "configmaps"), query, Map.of(), new byte[0], null, null);
        return list.select(RequestContext.of(
                request,
                SharedApiServer.server().router().describe(request),
                BuiltinCatalogue.instance().byKind("", "v1", "ConfigMap").orElseThrow(),
                time,
                BuiltinCatalogue.instance()));
    }

    private static List<String> names(Selected selected) {
        return selected.objects().stream().map(object -> object.key().name()).toList();
    }

    @Test
    void aListThatCannotBeContinuedAsItBeganGoesOnInThePresent() {
        // given
        Selected first = select(Map.of("limit", List.of("2")));
        store.remove("", "configmaps", "n", "c");
        put("bb");
        put("e");
        store.expireEarlierLists();

        // when
        ApiException expired = catchThrowableOfType(
                ApiException.class, () -> select(Map.of("limit", List.of("2"), "continue", List.of(first.next()))));

        // then
        assertThat(expired.reason()).isEqualTo(Reason.EXPIRED);
        String token = expired.toStatus().at("/metadata/continue").asString();
        Selected rest = select(Map.of("continue", List.of(token)));
        assertThat(names(rest)).containsExactly("bb", "d", "e");
        assertThat(rest.revision()).isEqualTo(store.revision());
    }

    @Test
    void aListInPagesCannotBeReadForEverThoughItsStateIsKept() {
        // given a store that keeps every state, and a list of which the first page is read
        MemoryStore keeping = new MemoryStore() {
            @Override
            public Optional<ListResult> listAt(GroupResource resource, String namespace, Revision at) {
                return Optional.of(list(resource, namespace));
            }
        };
        for (String name : List.of("a", "b", "c")) {
            keeping.put("", "configmaps", "{'metadata': {'namespace': 'n', 'name': '" + name + "'}}");
        }
        ListHandler lists = new ListHandler(keeping, new ReadBarrier(keeping), past(keeping));
        Map<String, List<String>> firstPage = Map.of("limit", List.of("1"));
        String next = select(lists, firstPage, Instant.EPOCH).next();
        Map<String, List<String>> secondPage = Map.of("limit", List.of("1"), "continue", List.of(next));

        // when others write and read meanwhile
        keeping.put("", "configmaps", "{'metadata': {'namespace': 'n', 'name': 'd'}}");
        Selected after4Minutes = select(lists, secondPage, Instant.EPOCH.plus(Duration.ofMinutes(4)));
        ApiException after9Minutes = catchThrowableOfType(
                ApiException.class, () -> select(lists, secondPage, Instant.EPOCH.plus(Duration.ofMinutes(9))));

        // then
        assertThat(names(after4Minutes)).containsExactly("b");
        assertThat(after9Minutes.reason()).isEqualTo(Reason.EXPIRED);
        assertThat(after9Minutes.toStatus().at("/metadata/continue").asString()).isNotEmpty();
    }

    @Test
    void theNextPageIsOfTheSameStateEvenAfterATokenForAnyState() {
        // given
        Selected first = select(Map.of("limit", List.of("1")));
        String any = ContinueToken.parse(first.next()).atAnyRevision().encode();

        // when
        Selected second = select(Map.of("limit", List.of("1"), "continue", List.of(any)));

        // then
        assertThat(names(second)).containsExactly("b");
        assertThat(ContinueToken.parse(second.next()).revision()).isEqualTo(store.revision());
        assertThat(second.remaining()).isEqualTo(2);
    }

    @Test
    void anExactStateThatIsGoneIsGone() {
        put("e");
        store.expireEarlierLists();

        ApiException expired = catchThrowableOfType(
                ApiException.class,
                () -> select(Map.of("resourceVersion", List.of("1"), "resourceVersionMatch", List.of("Exact"))));

        assertThat(expired.reason()).isEqualTo(Reason.EXPIRED);
        assertThat(expired.toStatus().path("metadata").has("continue")).isFalse();
    }

    private static HistoricalReads past(ClusterStore store) {
        return new HistoricalReads(store, attributes -> Authorizer.Decision.ALLOWED, InstantSource.system());
    }
}
