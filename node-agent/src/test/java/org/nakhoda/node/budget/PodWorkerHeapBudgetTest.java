package org.nakhoda.node.budget;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PodWorkerHeapBudgetTest {
    @Test
    void aLargeTaskHasToRetryUntilAnotherEndsAndASmallOneNever() {
        PodWorkerHeapBudget budget = new PodWorkerHeapBudget(4 << 20);
        PodWorkerHeapBudget.Lease first = budget.lease();
        assertThat(first.growTo(2 << 20)).isTrue();
        assertThat(first.growTo(4 << 20)).isTrue();

        assertThat(budget.lease().growTo(1 << 20)).isFalse();
        assertThat(budget.lease().growTo(100_000)).isTrue();

        first.close();
        assertThat(budget.lease().growTo(4 << 20)).isTrue();
    }
}
