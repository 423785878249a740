package org.nakhoda.apiserver.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.StoredObject;

class ObjectSummaryCacheTest {
    private static final ResourceType PODS =
            BuiltinCatalogue.instance().storage(WellKnownKinds.PODS).orElseThrow();

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final ObjectSummaryCache<String> kept =
            new ObjectSummaryCache<>(timer, Duration.ofDays(1), 10, String::length);

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    private static StoredObject pod(String name, long revision) {
        return new StoredObject(
                new ResourceKey(WellKnownKinds.PODS, "n", name),
                name,
                new Revision(revision),
                new byte[0],
                Map.of(),
                Map.of());
    }

    private void aPeriodPasses() {
        Runnable sweep = timer.getQueue().iterator().next();
        timer.remove(sweep);
        sweep.run();
    }

    @Test
    void a_value_is_good_for_one_state_and_only_so_much_is_kept() {
        kept.keep(PODS, pod("a", 1), "first");
        assertThat(kept.find(PODS, pod("a", 1))).isEqualTo("first");
        assertThat(kept.find(PODS, pod("a", 2))).isNull();

        kept.keep(PODS, pod("a", 2), "second");
        assertThat(kept.keep(PODS, pod("b", 3), "too much")).isEqualTo("too much");
        assertThat(kept.find(PODS, pod("b", 3))).isNull();
        assertThat(kept.weight()).isEqualTo("second".length());
    }

    @Test
    void what_nobody_asks_for_is_let_go_and_then_nothing_is_scheduled() {
        assertThat(timer.getQueue()).isEmpty();
        kept.keep(PODS, pod("a", 1), "a");
        kept.keep(PODS, pod("b", 2), "bb");

        aPeriodPasses();
        kept.find(PODS, pod("a", 1));
        aPeriodPasses();
        assertThat(kept.weight()).isEqualTo(1);

        aPeriodPasses();
        assertThat(kept.find(PODS, pod("a", 1))).isNull();
        assertThat(timer.getQueue()).isEmpty();
    }
}
