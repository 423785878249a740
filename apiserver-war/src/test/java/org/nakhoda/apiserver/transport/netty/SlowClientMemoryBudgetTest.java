package org.nakhoda.apiserver.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SlowClientMemoryBudgetTest {
    private final AtomicLong now = new AtomicLong();
    private final SlowClientMemoryBudget crowd = new SlowClientMemoryBudget(100, Duration.ofNanos(10), now::get);
    private final List<String> sentAway = new ArrayList<>();
    private final SlowClientMemoryBudget.Place steady = crowd.place(() -> sentAway.add("steady"));
    private final SlowClientMemoryBudget.Place dawdler = crowd.place(() -> sentAway.add("dawdler"));

    @Test
    void who_has_stood_still_for_longest_makes_room() {
        steady.hold(40);
        dawdler.hold(40);
        steady.advance(40);

        crowd.place(() -> sentAway.add("newcomer")).hold(40);

        assertThat(sentAway).containsExactly("dawdler");
        assertThat(crowd.load()).isEqualTo(80);
    }

    @Test
    void to_hold_more_is_no_progress() {
        steady.hold(1);
        dawdler.hold(1);
        now.set(9);
        steady.advance(2);
        dawdler.hold(2);
        now.set(11);

        crowd.sweep();

        assertThat(sentAway).containsExactly("dawdler");
    }
}
