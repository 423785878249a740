package org.nakhoda.db.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.FieldValue;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;

class WatcherIndexTest {
    private static final GroupResource PODS = GroupResource.core("pods");
    private static final String NODE = "spec.nodeName";

    private final WatcherIndex index = new WatcherIndex();
    private final WatchSubscription everything = watcher(null);
    private final WatchSubscription unbound = watcher(new FieldValue(NODE, ""));
    private final WatchSubscription first = watcher(new FieldValue(NODE, "first"));
    private final WatchSubscription second = watcher(new FieldValue(NODE, "second"));
    private final WatchSubscription named = watcher(new FieldValue(FieldValue.NAME, "web"));

    @Test
    void a_change_reaches_the_watchers_of_the_value_before_and_after_it() {
        assertThat(reached(StoreEvent.Type.ADDED, pod("db", ""), null)).containsExactlyInAnyOrder(everything, unbound);
        assertThat(reached(StoreEvent.Type.MODIFIED, pod("db", "first"), pod("db", "")))
                .containsExactlyInAnyOrder(everything, unbound, first);
        assertThat(reached(StoreEvent.Type.DELETED, pod("web", "second"), pod("web", "second")))
                .containsExactlyInAnyOrder(everything, second, named);
    }

    @Test
    void a_change_from_an_unknown_state_reaches_all_that_were_not_removed() {
        index.remove(second);

        assertThat(reached(StoreEvent.Type.MODIFIED, pod("db", "first"), null))
                .containsExactlyInAnyOrder(everything, unbound, first, named);
        assertThat(index.all()).containsExactlyInAnyOrder(everything, unbound, first, named);
    }

    private WatchSubscription watcher(FieldValue wanted) {
        WatchSubscription watcher =
                new WatchSubscription(null, PODS, "", Optional.ofNullable(wanted), Revision.NONE, 1, 1);
        index.add(watcher);
        return watcher;
    }

    private List<WatchSubscription> reached(StoreEvent.Type type, StoredObject object, StoredObject previous) {
        List<WatchSubscription> reached = new ArrayList<>();
        index.forEachOf(new StoreEvent(type, object, previous, previous != null), reached::add);
        return reached;
    }

    private static StoredObject pod(String name, String node) {
        return new StoredObject(
                new ResourceKey(PODS, "team", name), "uid", new Revision(1), new byte[0], Map.of(), Map.of(NODE, node));
    }
}
