package org.nakhoda.config.resolver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostAddressTest {
    public static void main(String[] arguments) {
        System.out.println(HostDefaults.current().addresses());
    }

    @Test
    void thePrimaryAddressComesBeforeAFloatingOne() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --net ip link").start().waitFor() == 0,
                "needs root and iproute2");
        String script = "for last in 20 30 10; do ip address add 192.0.2.$last/24 dev lo; done; exec \"$@\"";
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        Process inNamespace = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "sh",
                        "-c",
                        script,
                        "sh",
                        java,
                        "-cp",
                        System.getProperty("java.class.path"),
                        HostAddressTest.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(inNamespace.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("[192.0.2.20, 192.0.2.30, 192.0.2.10]");
    }

    @Test
    void theDefaultRouteDecidesAndThePodNetworkNeverCounts() {
        List<HostAddress> all = List.of(
                new HostAddress("lo", "127.0.0.1", 8),
                new HostAddress("lo", "203.0.113.1", 32),
                new HostAddress("nakhoda0", "10.96.0.10", 32),
                new HostAddress("veth6bd4b98a", "10.244.0.1", 32),
                new HostAddress("eth0", "2001:db8:0:0:0:0:0:5", 64),
                new HostAddress("eth0", "192.0.2.5", 24),
                new HostAddress("eth1", "198.51.100.5", 24));

        assertThat(HostDefaults.rank(all, Optional.empty()))
                .containsExactly("192.0.2.5", "198.51.100.5", "203.0.113.1");
        assertThat(HostDefaults.rank(all, Optional.of("eth1"))).startsWith("198.51.100.5");
    }
}
