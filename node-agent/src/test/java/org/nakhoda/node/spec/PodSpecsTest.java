package org.nakhoda.node.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PodSpecsTest {
    private static Pod withGrace(long seconds) {
        return new PodBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withTerminationGracePeriodSeconds(seconds)
                .endSpec()
                .build();
    }

    @Test
    void aHugeGracePeriodDoesNotOverflowTheDeadlineOfAnEviction() {
        Duration grace = PodSpecs.grace(withGrace(Long.MAX_VALUE));

        assertThat(Instant.EPOCH.plus(grace)).isAfter(Instant.EPOCH);
        assertThat(grace.toNanos()).isPositive();
        assertThat(PodSpecs.grace(withGrace(86_400))).isEqualTo(Duration.ofDays(1));
    }
}
