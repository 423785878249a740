package org.nakhoda.apiserver.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HistoricalListMemoryBudgetTest {
    @Test
    void one_user_gets_half_and_what_is_sent_is_free_again() {
        HistoricalListMemoryBudget budget = new HistoricalListMemoryBudget(100);
        HistoricalListMemoryBudget.Share first = budget.open("jane");
        HistoricalListMemoryBudget.Share second = budget.open("jane");
        HistoricalListMemoryBudget.Share other = budget.open("joe");

        assertThat(first.hold(40)).isTrue();
        assertThat(second.hold(20)).isFalse();
        assertThat(other.hold(50)).isTrue();
        assertThat(budget.open("jim").hold(20)).isFalse();
        first.release();
        assertThat(second.hold(50)).isTrue();
        other.release();
    }
}
