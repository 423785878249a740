package org.nakhoda.node.budget;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NamespaceByteBudgetTest {
    private final NamespaceByteBudget budget = new NamespaceByteBudget(128_000);

    @Test
    void large_namespaces_leave_a_reserve_for_small_ones() {
        assertThat(budget.tryCharge("a", 64_001)).isFalse();
        assertThat(budget.tryCharge("a", 64_000)).isTrue();
        assertThat(budget.tryCharge("b", budget.available("b"))).isTrue();

        assertThat(budget.available("a")).isZero();
        assertThat(budget.available("b")).isZero();
        assertThat(budget.available("c")).isEqualTo(1_000);

        budget.release("a", 64_000);
        assertThat(budget.available("c")).isEqualTo(64_000);
    }
}
