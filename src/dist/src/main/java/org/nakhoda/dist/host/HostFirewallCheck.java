package org.nakhoda.dist.host;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.process.HostCommand;

/**
 * Finds out whether ufw or firewalld blocks the pods' traffic. It prints the commands and does not run them: they also open this machine's
 * own ports to pods, which is for the administrator to decide.
 */
public final class HostFirewallCheck {
    private HostFirewallCheck() {}

    /** What is blocked and how to allow it, for each such firewall. */
    public static List<String> problems(Settings settings) throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        if (!settings.controlPlaneOnly()) {
            List<String> pods =
                    settings.clusterCidrs().stream().map(Object::toString).toList();
            output("ufw", "status", "verbose").ifPresent(status -> problems.addAll(ofUfw(status, pods)));
            output("firewall-cmd", "--get-active-zones").ifPresent(zones -> problems.addAll(ofFirewalld(zones, pods)));
        }
        return problems;
    }

    /** Empty if the program is not installed, or fails, as it does for a firewall that is not running. */
    private static Optional<String> output(String... command) throws IOException, InterruptedException {
        if (HostCommand.find(command[0]).isEmpty()) {
            return Optional.empty();
        }
        HostCommand.Result result = HostCommand.attempt(command);
        return result.ok() ? Optional.of(result.output()) : Optional.empty();
    }

    /** The agent adds the rules for forwarded traffic itself, because ufw's are iptables'. */
    static List<String> ofUfw(String status, List<String> podNetworks) {
        boolean blocks = status.contains("Status: active") && !status.contains("allow (incoming)");
        return remedy(
                "ufw",
                blocks
                        ? unnamed(status, podNetworks)
                                .map(network -> "ufw allow from " + network)
                                .toList()
                        : List.of());
    }

    static List<String> ofFirewalld(String activeZones, List<String> podNetworks) {
        // No zone is listed as active where no interface has one, but the default zone applies then.
        List<String> commands = unnamed(activeZones, podNetworks)
                .map(network -> "firewall-cmd --permanent --zone=trusted --add-source=" + network)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!commands.isEmpty()) {
            commands.add("firewall-cmd --reload");
        }
        return remedy("firewalld", commands);
    }

    private static Stream<String> unnamed(String rules, List<String> networks) {
        return networks.stream().filter(network -> !rules.contains(network));
    }

    private static List<String> remedy(String firewall, List<String> commands) {
        return commands.isEmpty()
                ? List.of()
                : List.of(firewall
                        + " is active and has no rule for the pod network, so pods cannot reach DNS or the API. Run:\n  "
                        + String.join("\n  ", commands));
    }
}
