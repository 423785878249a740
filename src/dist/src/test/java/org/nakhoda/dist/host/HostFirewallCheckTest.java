package org.nakhoda.dist.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HostFirewallCheckTest {
    private static final List<String> PODS = List.of("10.244.0.0/16", "fd00:10:244::/56");

    private static final String UFW = """
        Status: active
        Logging: on (low)
        Default: deny (incoming), allow (outgoing), deny (routed)
        New profiles: skip

        To                         Action      From
        --                         ------      ----
        Anywhere                   ALLOW IN    10.244.0.0/16
        """;

    @Test
    void ufw_needs_a_rule_for_each_pod_network_while_it_denies_incoming_traffic() {
        assertThat(HostFirewallCheck.ofUfw(UFW, PODS))
                .singleElement()
                .asString()
                .endsWith("Run:\n  ufw allow from fd00:10:244::/56");
        assertThat(HostFirewallCheck.ofUfw(UFW, PODS.subList(0, 1))).isEmpty();
        assertThat(HostFirewallCheck.ofUfw(UFW.replace("deny (incoming)", "allow (incoming)"), PODS))
                .isEmpty();
        assertThat(HostFirewallCheck.ofUfw("Status: inactive\n", PODS)).isEmpty();
    }

    @Test
    void firewalld_needs_each_pod_network_in_a_zone() {
        assertThat(HostFirewallCheck.ofFirewalld("public\n  interfaces: eth0\n", PODS.subList(0, 1)))
                .singleElement()
                .asString()
                .endsWith(
                        "  firewall-cmd --permanent --zone=trusted --add-source=10.244.0.0/16\n  firewall-cmd --reload");
        assertThat(HostFirewallCheck.ofFirewalld("trusted\n  sources: 10.244.0.0/16 fd00:10:244::/56\n", PODS))
                .isEmpty();
    }
}
