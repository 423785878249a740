package org.nakhoda.apiserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.memory.OverrunStore;
import org.nakhoda.db.store.StoredObject;

class ResourceWatcherTest {
    private final OverrunStore store = new OverrunStore();
    private final List<String> told = new ArrayList<>();
    private final ResourceWatcher follower =
            new ResourceWatcher(store, GroupResource.core("nodes"), new ResourceWatcher.Receiver() {
                @Override
                public void present(StoredObject object) {
                    told.add("+" + object.key().name());
                }

                @Override
                public void gone(ResourceKey key) {
                    told.add("-" + key.name());
                }
            });

    private void put(String name) {
        store.put("", "nodes", "{'metadata':{'name':'" + name + "'}}");
    }

    @Test
    void it_tells_what_there_is_and_then_each_change_once() {
        put("a");
        assertThat(follower.follow()).isTrue();
        put("b");
        store.remove("", "nodes", "", "a");

        assertThat(follower.follow()).isTrue();
        assertThat(follower.follow()).isFalse();
        assertThat(told).containsExactly("+a", "+b", "-a");
    }

    @Test
    void after_missed_changes_it_lists_anew_tells_what_went_and_follows_on() {
        put("a");
        put("b");
        follower.follow();
        told.clear();
        store.remove("", "nodes", "", "a");
        put("c");
        store.overrun();

        assertThat(follower.follow()).isTrue();
        put("d");
        follower.follow();

        assertThat(told).containsExactly("+b", "+c", "-a", "+d");
        assertThat(store.openStreams()).isOne();
    }

    @Test
    void it_signals_once_when_there_is_something_to_follow() {
        follower.follow();
        follower.onReady(() -> told.add("ready"));
        assertThat(told).isEmpty();

        put("a");
        put("b");

        assertThat(told).containsExactly("ready");
    }

    @Test
    void once_closed_it_tells_nothing_and_watches_no_more() {
        follower.follow();
        put("a");
        store.overrun();

        follower.close();
        follower.onReady(() -> told.add("ready"));

        assertThat(follower.follow()).isFalse();
        assertThat(told).isEmpty();
        assertThat(store.openStreams()).isZero();
    }
}
