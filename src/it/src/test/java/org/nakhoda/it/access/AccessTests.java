package org.nakhoda.it.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.it.access.AccessChecks.Check;

/** The tests that hold on every topology. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class AccessTests {
    /** @return one line for each violation */
    abstract List<String> run(Check check) throws Exception;

    final void assertHolds(Check check) throws Exception {
        List<String> violations = run(check);
        violations.forEach(System.out::println);
        // in one line, because the summaries of test runs keep only the first
        assertThat(String.join(" | ", violations.subList(0, Math.min(violations.size(), 20))))
                .as("%d violations", violations.size())
                .isEmpty();
    }

    @Test
    void every_route_has_a_row_in_the_table() throws Exception {
        assertHolds(Check.COMPLETENESS);
    }

    @Test
    void every_identity_gets_what_the_table_says_at_every_master() throws Exception {
        assertHolds(Check.ROUTES);
    }

    @Test
    void webhooks_see_the_true_caller_whatever_headers_it_sends() throws Exception {
        assertHolds(Check.WEBHOOKS);
    }

    @Test
    void an_aggregated_api_sees_the_true_caller_whatever_headers_it_sends() throws Exception {
        assertHolds(Check.AGGREGATED_API);
    }
}
