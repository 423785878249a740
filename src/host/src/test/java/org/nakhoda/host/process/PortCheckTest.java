package org.nakhoda.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortCheckTest {
    @Test
    void aTakenPortIsNamedWithTheSettingThatChangesIt() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            assertThat(PortCheck.fault("0.0.0.0", taken.getLocalPort(), "api-port"))
                    .hasValueSatisfying(fault -> assertThat(fault)
                            .contains(Integer.toString(taken.getLocalPort()))
                            .contains("--api-port"));
        }
    }

    @Test
    void whoHoldsAPortIsNamed() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(PortCheck.fault("127.0.0.1", taken.getLocalPort(), "api-port"))
                    .hasValueSatisfying(fault -> assertThat(fault)
                            .contains("in use by ")
                            .contains("process " + ProcessHandle.current().pid()));
        }
    }

    @Test
    void anAddressOfAnotherMachineIsNoMatterOfPorts() throws Exception {
        assertThat(PortCheck.fault("192.0.2.1", 6443, "api-port")).hasValueSatisfying(fault -> assertThat(fault)
                .contains("192.0.2.1 is not an address of this machine", "--api-address"));
    }
}
