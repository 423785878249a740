package org.nakhoda.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class MachineInfoTest {
    @Test
    void thisMachineHasRoomForWhatItRuns() {
        assertThat(MachineInfo.processes()).isPositive();
        assertThat(MachineInfo.processLimit()).isGreaterThanOrEqualTo(MachineInfo.processes());
        assertThat(MachineInfo.freeSwapBytes()).isBetween(0L, MachineInfo.swapBytes());
        assertThat(MachineInfo.availableMemoryBytes()).isBetween(1L, MachineInfo.memoryBytes());
    }

    @Test
    void itWasStartedBeforeThisTest() {
        assertThat(MachineInfo.bootTime()).isBetween(Instant.EPOCH.plusSeconds(1), Instant.now());
    }
}
