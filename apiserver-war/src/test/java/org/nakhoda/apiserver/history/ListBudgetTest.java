package org.nakhoda.apiserver.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ListBudgetTest {
    @Test
    void one_user_gets_half_and_what_is_sent_is_free_again() {
        ListBudget budget = new ListBudget(100);
        ListBudget.Share first = budget.open("jane");
        ListBudget.Share second = budget.open("jane");
        ListBudget.Share other = budget.open("joe");

        assertThat(first.hold(40)).isTrue();
        assertThat(second.hold(20)).isFalse();
        assertThat(other.hold(50)).isTrue();
        assertThat(budget.open("jim").hold(20)).isFalse();
        first.release();
        assertThat(second.hold(50)).isTrue();
        other.release();
    }
}
