package org.nakhoda.config.settings;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;

/**
 * Where the metrics of the components are served that have their own ports in Kubernetes.
 *
 * @param schedulerPort 0 for none, as is {@code controllerPort}
 * @param nodeAddress of the service proxy's and the DNS server's metrics; empty for none
 */
public record MetricsSettings(int schedulerPort, int controllerPort, Optional<IpAddress> nodeAddress) {
    public static final int PROXY_PORT = 10249;
    public static final int DNS_PORT = 9153;
    private static final String NONE = "none";

    static MetricsSettings read(SettingsReader reader, List<String> faults) {
        String address = reader.text(Setting.NODE_METRICS_ADDRESS);
        Optional<IpAddress> parsed = IpAddress.tryParse(address);
        if (parsed.isEmpty() && !address.equals(NONE)) {
            faults.add("node-metrics-address: \"" + address + "\" must be an IP address, such as 0.0.0.0, or none");
        }
        return new MetricsSettings(
                port(reader, Setting.SCHEDULER_METRICS_PORT, 10259),
                port(reader, Setting.CONTROLLER_METRICS_PORT, 10257),
                parsed);
    }

    /** A master on another API port may share its machine with a cluster that has the standard ports. */
    private static int port(SettingsReader reader, Setting setting, int standard) {
        if (!reader.text(setting).isEmpty()) {
            return reader.number(setting, 0, 65535);
        }
        return reader.text(Setting.API_PORT).equals(Setting.API_PORT.defaultValue()) ? standard : 0;
    }

    /** The ports that other machines may scrape. A Service that took one would receive the scraper's token. */
    public List<Integer> exposedPorts() {
        boolean node = nodeAddress.filter(address -> !address.isLoopback()).isPresent();
        return Stream.of(schedulerPort, controllerPort, node ? PROXY_PORT : 0, node ? DNS_PORT : 0)
                .filter(port -> port != 0)
                .toList();
    }

    /** The value of {@code node-metrics-address}. */
    public String nodeAddressText() {
        return nodeAddress.map(IpAddress::toString).orElse(NONE);
    }
}
