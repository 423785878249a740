package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;

class WriteMemoryBudgetTest {
    private static final byte[] NONE = new byte[0];
    private static final byte[] DENSE = utf8("[" + "{},".repeat(20_000) + "{}]");

    private final WriteMemoryBudget budget = new WriteMemoryBudget(8 << 20, Duration.ZERO);

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void assertRejected(byte[] body, byte[] stored) {
        assertThatThrownBy(() -> budget.run(body, stored, () -> "written"))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.reason()).isEqualTo(Reason.TOO_MANY_REQUESTS));
    }

    @Test
    void a_write_above_the_budget_runs_beside_ordinary_writes_only() {
        budget.run(DENSE, NONE, () -> {
            assertRejected(DENSE, NONE);
            assertRejected(utf8("{}"), DENSE);
            assertRejected(utf8("- a\n".repeat(15_000)), NONE);
            assertThat(budget.run(utf8('"' + "x".repeat(60_000) + '"'), NONE, () -> "written"))
                    .isEqualTo("written");
            return null;
        });
    }

    @Test
    void a_failed_write_gives_its_share_back() {
        assertThatThrownBy(() -> budget.run(DENSE, NONE, () -> {
                    throw ApiException.badRequest("invalid");
                }))
                .hasMessage("invalid");

        assertThat(budget.run(DENSE, NONE, () -> "written")).isEqualTo("written");
    }
}
