package org.nakhoda.node.firewall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.host.process.HostCommand;

class IptablesForwardRulesTest {
    private static final List<IpRange> PODS =
            List.of(IpRange.parse("10.244.0.0/16"), IpRange.parse("fd00:10:244::/56"));

    private TestNamespace host;
    private IptablesForwardRules rules;

    @BeforeEach
    void createHost() throws IOException {
        host = new TestNamespace();
        rules = new IptablesForwardRules(host.enter());
        assumeTrue(HostCommand.find("iptables").isPresent(), "iptables is not installed");
    }

    @AfterEach
    void deleteHost() throws IOException {
        if (host != null) {
            host.close();
        }
    }

    private List<String> run(String command) throws IOException {
        return HostCommand.run(Stream.concat(host.enter().stream(), Stream.of(command.split(" ")))
                        .toArray(String[]::new))
                .lines()
                .filter(line -> line.startsWith("-"))
                .map(line -> line.replace(" -m comment --comment nakhoda-pods", ""))
                .toList();
    }

    @Test
    void a_chain_that_accepts_is_not_touched() throws IOException {
        rules.ensure(PODS);

        assertThat(run("iptables -S FORWARD")).containsExactly("-P FORWARD ACCEPT");
    }

    @Test
    void under_a_drop_policy_the_rules_are_added_once_after_the_hosts_and_removed_again() throws IOException {
        run("iptables -P FORWARD DROP");
        run("ip6tables -P FORWARD DROP");
        run("iptables -A FORWARD -d 192.0.2.1/32 -j DROP");
        List<String> before = run("iptables -S FORWARD");

        rules.ensure(PODS);
        rules.ensure(PODS);

        assertThat(run("iptables -S FORWARD"))
                .startsWith("-P FORWARD DROP", "-A FORWARD -d 192.0.2.1/32 -j DROP")
                .contains("-A FORWARD -s 10.244.0.0/16 -j ACCEPT", "-A FORWARD -d 10.244.0.0/16 -j ACCEPT")
                .hasSize(4);
        assertThat(run("ip6tables -S FORWARD"))
                .contains("-A FORWARD -s fd00:10:244::/56 -j ACCEPT")
                .hasSize(3);

        rules.remove(PODS);

        assertThat(run("iptables -S FORWARD")).isEqualTo(before);
        assertThat(run("ip6tables -S FORWARD")).hasSize(1);
    }

    @Test
    void the_rules_go_before_a_final_reject() throws IOException {
        run("iptables -A FORWARD -j REJECT");

        rules.ensure(PODS);
        rules.ensure(PODS);

        assertThat(run("iptables -S FORWARD")).hasSize(4).last().asString().contains("REJECT");
    }
}
