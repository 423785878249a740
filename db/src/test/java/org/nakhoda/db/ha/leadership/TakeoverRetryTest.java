package org.nakhoda.db.ha.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TakeoverRetryTest {
    private static final List<String> VOTERS = List.of("a", "b", "c");

    private final Set<String> connected = new HashSet<>();
    private final AtomicLong now = new AtomicLong();
    private final TakeoverRetry retry = new TakeoverRetry("a", connected::contains, now::get);

    @Test
    void theOthersAreAskedInTurnUntilOneReachesTheDatabase() {
        connected.add("c");

        assertThat(retry.successor(VOTERS)).isEmpty();
        assertThat(retry.successor(VOTERS)).contains("c");
    }

    @Test
    void leadershipStaysWhileNoMasterReachesTheDatabase() {
        assertThat(retry.successor(VOTERS)).isEmpty();
        assertThat(retry.successor(VOTERS)).isEmpty();
        assertThat(retry.successor(List.of("a"))).isEmpty();
    }

    @Test
    void leadershipStaysIfThisMasterReachesTheDatabaseToo() {
        connected.addAll(VOTERS);

        assertThat(retry.successor(VOTERS)).isEmpty();
    }

    @Test
    void aMasterThatKeepsFailingTriesAboutEveryTwoSeconds() {
        int attempts = 0;
        for (;
                now.get() < Duration.ofMinutes(1).toNanos();
                now.addAndGet(Duration.ofMillis(100).toNanos())) {
            if (retry.due()) {
                attempts++;
                retry.failed();
            }
        }

        assertThat(attempts).isBetween(30, 35);
    }
}
