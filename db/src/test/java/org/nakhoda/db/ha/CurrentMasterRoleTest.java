package org.nakhoda.db.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.nakhoda.db.ha.MasterGroup.Role;
import org.nakhoda.db.ha.leadership.AgreeingConsensus;
import org.nakhoda.db.ha.leadership.LeaderTermLoop;
import org.nakhoda.db.membership.Member;

class CurrentMasterRoleTest {
    private static final Duration AN_HOUR = Duration.ofHours(1);

    private final CurrentMasterRole current = new CurrentMasterRole();
    private final AtomicBoolean coming = new AtomicBoolean(true);

    private static LeaderTermLoop tenure() {
        Member self = new Member("a", "127.0.0.1", 1, 2, 3, 4);
        return new LeaderTermLoop(
                1, 1, self, new AgreeingConsensus(1), null, null, null, Runnable::run, happening -> {}, () -> {});
    }

    private CompletableFuture<Optional<LeaderTermLoop>> waiting() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return current.tenureWithin(AN_HOUR, coming::get);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void who_asks_while_a_master_takes_over_is_told_as_soon_as_it_leads() throws Exception {
        current.become(Role.TAKING_OVER);
        CompletableFuture<Optional<LeaderTermLoop>> told = waiting();

        LeaderTermLoop begun = tenure();
        current.lead(begun);

        assertThat(told.get(1, TimeUnit.MINUTES)).contains(begun);
    }

    @Test
    void nobody_waits_for_one_that_will_not_lead() throws Exception {
        CompletableFuture<Optional<LeaderTermLoop>> told = waiting();

        coming.set(false);

        assertThat(told.get(1, TimeUnit.MINUTES)).isEmpty();
        assertThat(current.tenureWithin(Duration.ZERO, () -> true)).isEmpty();
    }

    @Test
    void a_time_of_leading_that_is_broken_is_none_until_another_begins() {
        current.lead(tenure());
        assertThat(current.tenure()).isPresent();

        current.broke();
        assertThat(current.tenure()).isEmpty();
        assertThat(current.latest()).as("for who looks for a successor").isPresent();

        current.mended();
        LeaderTermLoop next = tenure();
        current.lead(next);
        assertThat(current.tenure()).contains(next);
    }
}
