package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.runtime.RuntimeContainer;

class RestartBackoffTest {
    private static RuntimeContainer endedAt(Instant end) {
        return new RuntimeContainer(
                "id",
                "c",
                0,
                "box",
                RuntimeContainer.State.EXITED,
                end.minusSeconds(1),
                Optional.empty(),
                Optional.of(end),
                1,
                "",
                "",
                "",
                "",
                "",
                Optional.empty(),
                Map.of());
    }

    @Test
    void theFirstRestartIsAtOnceAndEachFurtherOneTwiceAsLate() {
        assertThat(waitsUpTo(Duration.ofMinutes(5))).containsExactly(0L, 10L, 20L, 40L, 80L, 160L, 300L, 300L);
    }

    @Test
    void aNodeMayHaveThemWaitLessEvenThanTheUsualFirstTime() {
        assertThat(waitsUpTo(Duration.ofSeconds(30))).startsWith(0L, 10L, 20L, 30L, 30L);
        assertThat(waitsUpTo(Duration.ofSeconds(2))).startsWith(0L, 2L, 2L);
    }

    private static List<Long> waitsUpTo(Duration longest) {
        RestartBackoff backoff = new RestartBackoff(longest);
        Instant end = Instant.parse("2026-01-01T00:00:00Z");
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            RuntimeContainer ended = endedAt(end);
            Instant restart = backoff.restartAt("pod", ended);
            waits.add(Duration.between(end, restart).toSeconds());
            backoff.restarted("pod", ended, restart);
            end = restart.plusSeconds(1);
        }

        return waits;
    }

    @Test
    void a_new_image_or_new_resources_reset_the_delay() {
        RestartBackoff backoff = new RestartBackoff(Duration.ofMinutes(5));
        Instant end = Instant.parse("2026-01-01T00:00:00Z");
        ContainerBuilder container = new ContainerBuilder().withName("c").withImage("broken");
        backoff.observe("pod", container.build());
        backoff.restarted("pod", endedAt(end), end);

        backoff.observe("pod", container.build());
        assertThat(backoff.delay("pod", "c")).isEqualTo(Duration.ofSeconds(10));

        backoff.observe("pod", container.withImage("fixed").build());
        assertThat(backoff.delay("pod", "c")).isZero();

        backoff.restarted("pod", endedAt(end), end);
        backoff.observe(
                "pod",
                container
                        .withNewResources()
                        .addToLimits("memory", new Quantity("1Gi"))
                        .endResources()
                        .build());
        assertThat(backoff.delay("pod", "c")).isZero();
    }

    @Test
    void aContainerThatRanForLongStartsAnew() {
        RestartBackoff backoff = new RestartBackoff(Duration.ofMinutes(5));
        Instant end = Instant.parse("2026-01-01T00:00:00Z");
        backoff.restarted("pod", endedAt(end), end);
        backoff.restarted("pod", endedAt(end.plusSeconds(30)), end.plusSeconds(30));
        Instant muchLater = end.plus(Duration.ofMinutes(11));

        assertThat(backoff.restartAt("pod", endedAt(muchLater))).isEqualTo(muchLater);
    }
}
