package org.nakhoda.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class UplinkInterfaceTest {
    @Test
    void anAddressOnTheLoopbackDeviceGivesPodsTheUsualMtu() throws IOException {
        assertThat(UplinkInterface.of(List.of("127.0.0.1")).mtu()).isEqualTo(1500);
    }
}
