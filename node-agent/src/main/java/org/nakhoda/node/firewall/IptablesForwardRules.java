package org.nakhoda.node.firewall;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.host.process.HostCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the pods' traffic through an iptables FORWARD chain that drops by default, as Docker and ufw leave it. An accept in the agent's own
 * nftables tables cannot override that drop. Nor do these rules override a drop there, so NetworkPolicies still hold. They go after the
 * administrator's rules, and a chain that drops nothing by default is not touched.
 */
public final class IptablesForwardRules {
    private static final Logger LOG = LoggerFactory.getLogger(IptablesForwardRules.class);

    /** The agent's own namespace. */
    public static final IptablesForwardRules HOST = new IptablesForwardRules(List.of());

    private static final String TARGET = " -m comment --comment nakhoda-pods -j ACCEPT";

    private final List<String> prefix;

    /** @param prefix the command that enters the namespace */
    IptablesForwardRules(List<String> prefix) {
        this.prefix = List.copyOf(prefix);
    }

    /** Idempotent. A failure is logged: most hosts do not need these rules, and the next call tries again. */
    public void ensure(List<IpRange> podNetworks) {
        for (IpRange network : podNetworks) {
            try {
                ensure(network);
            } catch (IOException e) {
                LOG.warn("Failed to allow {} in the iptables FORWARD chain: {}", network, e.getMessage());
            }
        }
    }

    private void ensure(IpRange network) throws IOException {
        List<String> chain = chain(network);
        // Line 0 is the policy, so a line's index is its rule's number.
        int end = IntStream.range(0, chain.size())
                .filter(index -> chain.get(index).matches("-A FORWARD -j (DROP|REJECT).*"))
                .findFirst()
                .orElse(chain.size());
        if (end == chain.size() && !chain.contains("-P FORWARD DROP")) {
            return;
        }
        for (String rule : rules(network)) {
            if (!chain.subList(0, end).contains("-A FORWARD " + rule)) {
                iptables(network, "-I FORWARD " + end + " " + rule);
                LOG.info("The iptables FORWARD chain drops by default, added the rule: {}", rule);
            }
        }
    }

    public void remove(List<IpRange> podNetworks) throws IOException {
        for (IpRange network : podNetworks) {
            for (String line : chain(network)) {
                if (rules(network).stream().anyMatch(rule -> line.equals("-A FORWARD " + rule))) {
                    iptables(network, line.replaceFirst("-A", "-D"));
                }
            }
        }
    }

    private static List<String> rules(IpRange network) {
        return List.of("-s " + network + TARGET, "-d " + network + TARGET);
    }

    /** Empty on a host where iptables is not installed or does not work. */
    private List<String> chain(IpRange network) {
        try {
            return HostCommand.find(program(network)).isEmpty()
                    ? List.of()
                    : iptables(network, "-S FORWARD")
                            .lines()
                            .filter(line -> line.startsWith("-"))
                            .toList();
        } catch (IOException e) {
            LOG.debug("Failed to list the iptables FORWARD chain: {}", e.getMessage());
            return List.of();
        }
    }

    private String iptables(IpRange network, String arguments) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(program(network), "--wait", "5"));
        command.addAll(List.of(arguments.split(" ")));
        return HostCommand.run(command.toArray(String[]::new));
    }

    private static String program(IpRange network) {
        return network.family() == IpRange.Family.IPV4 ? "iptables" : "ip6tables";
    }
}
