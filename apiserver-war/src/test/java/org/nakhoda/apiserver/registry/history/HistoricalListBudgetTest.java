package org.nakhoda.apiserver.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HistoricalListBudgetTest {
    @Test
    void one_user_gets_half_and_what_is_sent_is_free_again() {
        HistoricalListBudget budget = new HistoricalListBudget(100);
        HistoricalListBudget.Share first = budget.open("jane");
        HistoricalListBudget.Share second = budget.open("jane");
        HistoricalListBudget.Share other = budget.open("joe");

        assertThat(first.hold(40)).isTrue();
        assertThat(second.hold(20)).isFalse();
        assertThat(other.hold(50)).isTrue();
        assertThat(budget.open("jim").hold(20)).isFalse();
        first.release();
        assertThat(second.hold(50)).isTrue();
        other.release();
    }
}
