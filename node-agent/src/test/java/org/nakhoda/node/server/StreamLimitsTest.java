package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class StreamLimitsTest {
    @Test
    void aNamespaceAtItsLimitLeavesRoomForOthers() throws HttpErrorException {
        StreamLimits limits = new StreamLimits();
        Runnable first = limits.acquire("shop");
        for (int i = 1; i < StreamLimits.MAX_PER_NAMESPACE; i++) {
            limits.acquire("shop");
        }

        assertThatThrownBy(() -> limits.acquire("shop")).hasMessageContaining("close some");
        limits.acquire("bank");
        first.run();
        limits.acquire("shop");
    }
}
