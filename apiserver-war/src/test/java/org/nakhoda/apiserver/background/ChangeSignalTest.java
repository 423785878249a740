package org.nakhoda.apiserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.apiserver.memory.OverrunStore;

class ChangeSignalTest {
    private final OverrunStore store = new OverrunStore();
    private final AtomicInteger heard = new AtomicInteger();
    private final ChangeSignal signal = new ChangeSignal(
            store, List.of(GroupResource.core("nodes"), GroupResource.core("namespaces")), heard::incrementAndGet);

    private void change(String resource) {
        store.put("", resource, "{'metadata':{'name':'a'}}");
    }

    @Test
    void each_arming_hears_of_the_next_change_and_of_none_before() {
        signal.arm();
        change("nodes");
        change("nodes");
        signal.arm();
        assertThat(heard).hasValue(1);

        change("namespaces");

        assertThat(heard).hasValue(2);
    }

    @Test
    void a_stream_that_fell_behind_is_replaced() {
        signal.arm();
        store.overrun();
        signal.arm();
        assertThat(heard).hasValue(0);

        change("nodes");

        assertThat(heard).hasValue(1);
        assertThat(store.openStreams()).isEqualTo(2);
    }

    @Test
    void once_closed_it_cannot_be_armed() {
        signal.arm();
        signal.close();
        signal.arm();

        assertThat(store.openStreams()).isZero();
    }
}
