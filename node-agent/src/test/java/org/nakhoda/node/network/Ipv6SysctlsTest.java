package org.nakhoda.node.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kernel's switches are files of the test's own. */
class Ipv6SysctlsTest {
    @TempDir
    Path switches;

    private void machine(String off, String forwarding) throws IOException {
        for (String name : new String[] {"all", "default", "eth0", "eth1"}) {
            Path each = Files.createDirectories(switches.resolve(name));
            Files.writeString(each.resolve("disable_ipv6"), off + "\n");
            Files.writeString(each.resolve("forwarding"), forwarding + "\n");
            Files.writeString(each.resolve("accept_ra"), (name.equals("eth1") ? "0" : "1") + "\n");
        }
    }

    @Test
    void a_machine_that_becomes_a_router_goes_on_listening_to_others() throws IOException {
        machine("0", "0");

        Ipv6Sysctls.prepare(switches);

        assertThat(switches.resolve("eth0/accept_ra")).hasContent("2");
        assertThat(switches.resolve("eth1/accept_ra")).hasContent("0");
        assertThat(switches.resolve("default/accept_ra")).hasContent("1");
    }

    @Test
    void what_a_router_listens_to_is_its_administrators_choice() throws IOException {
        machine("0", "1");

        Ipv6Sysctls.prepare(switches);

        assertThat(switches.resolve("eth0/accept_ra")).hasContent("1");
    }

    @Test
    void a_machine_without_ipv6_is_told_how_to_get_it() throws IOException {
        assertThatThrownBy(() -> Ipv6Sysctls.prepare(switches)).hasMessageContaining("IPv6 is disabled");
        machine("1", "0");
        assertThatThrownBy(() -> Ipv6Sysctls.prepare(switches)).hasMessageContaining("net.ipv6.conf.all.disable_ipv6");
    }
}
