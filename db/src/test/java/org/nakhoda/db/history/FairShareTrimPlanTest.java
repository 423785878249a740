package org.nakhoda.db.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.db.store.StorageChargeAccount;

class FairShareTrimPlanTest {
    private static final long FULL = 64_000;

    private static StorageChargeAccount namespace(String name) {
        return new StorageChargeAccount(name, "");
    }

    private static List<FairShareTrimPlan.Contents> partitions(Map<StorageChargeAccount, Long> each) {
        List<FairShareTrimPlan.Contents> partitions = new ArrayList<>();
        for (long i = 0; i < 16; i++) {
            partitions.add(new FairShareTrimPlan.Contents(EventPartitions.Partition.of(i * 10, i * 10 + 10), each));
        }
        return partitions;
    }

    @Test
    void many_loud_namespaces_together_cost_a_quiet_one_nothing() {
        Map<StorageChargeAccount, Long> each = new HashMap<>(Map.of(namespace("quiet"), 200L));
        for (int i = 0; i < 100; i++) {
            each.put(namespace("loud" + i), FULL / 100);
        }

        FairShareTrimPlan plan =
                FairShareTrimPlan.of(partitions(each), 1000, FULL).orElseThrow();

        assertThat(plan.removed()).hasSize(1);
        assertThat(plan.from()).isZero();
        assertThat(plan.removed().get(0).accounts()).hasSize(100).doesNotContain(namespace("quiet"));
    }

    @Test
    void the_history_of_namespace_objects_is_never_trimmed() {
        StorageChargeAccount namespaces = StorageChargeAccount.of(GroupResource.core("namespaces"), "");

        assertThat(FairShareTrimPlan.of(partitions(Map.of(namespaces, FULL)), 1000, FULL))
                .isEmpty();
    }
}
