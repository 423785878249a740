package org.nakhoda.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class MachineTest {
    @Test
    void thisMachineHasRoomForWhatItRuns() {
        assertThat(Machine.processes()).isPositive();
        assertThat(Machine.processLimit()).isGreaterThanOrEqualTo(Machine.processes());
        assertThat(Machine.freeSwapBytes()).isBetween(0L, Machine.swapBytes());
        assertThat(Machine.availableMemoryBytes()).isBetween(1L, Machine.memoryBytes());
    }

    @Test
    void itWasStartedBeforeThisTest() {
        assertThat(Machine.bootTime()).isBetween(Instant.EPOCH.plusSeconds(1), Instant.now());
    }
}
