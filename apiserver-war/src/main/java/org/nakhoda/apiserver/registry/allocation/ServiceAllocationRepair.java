package org.nakhoda.apiserver.registry.allocation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.config.settings.Settings.PortRange;

/**
 * Finds cluster IPs and node ports that two Services share or that lie in no range. Nothing is taken away from anybody; people are told, by
 * the reasons that Kubernetes gives.
 */
final class ServiceAllocationRepair {
    private final List<Finding> findings = new ArrayList<>();
    private final ServiceAllocationTable.View view;

    private ServiceAllocationRepair(ServiceAllocationTable.View view) {
        this.view = view;
    }

    /** @param reason of the event about the service */
    record Finding(ResourceKey service, String reason, String message) {}

    static List<Finding> findings(ServiceAllocationTable.View view, List<IpRange> configured, PortRange ports) {
        ServiceAllocationRepair repair = new ServiceAllocationRepair(view);
        Map<Object, ResourceKey> first = new HashMap<>();
        view.held().forEach((holder, claims) -> {
            if (holder.resource().equals(ServiceAllocationTable.SERVICES)) {
                claims.addresses().forEach(address -> repair.address(holder, address, configured, first));
                claims.ports().forEach(port -> repair.port(holder, port, ports, first));
            }
        });
        return repair.findings;
    }

    private void address(
            ResourceKey service, String address, List<IpRange> configured, Map<Object, ResourceKey> first) {
        ResourceKey other = first.putIfAbsent(address, service);
        IpAddressObjectContent record = view.records().get(address);
        if (other == null && record != null && !record.mirror()) {
            other = new ResourceKey(ServiceAllocationTable.ADDRESSES, "", address);
        }
        boolean inside = configured.stream().anyMatch(range -> range.contains(address))
                || view.ranges().values().stream().anyMatch(range -> range.contains(address));
        if (other != null) {
            add(
                    service,
                    "ClusterIPAlreadyAllocated",
                    "Cluster IP " + address + " is also allocated to " + other
                            + "; delete this service and recreate it");
        } else if (!inside) {
            add(
                    service,
                    "ClusterIPOutOfRange",
                    "Cluster IP " + address + " is not in any ServiceCIDR; delete this service and recreate it");
        }
    }

    private void port(ResourceKey service, int port, PortRange ports, Map<Object, ResourceKey> first) {
        ResourceKey other = first.putIfAbsent(port, service);
        if (other != null) {
            add(
                    service,
                    "PortAlreadyAllocated",
                    "Port " + port + " is also allocated to " + other + "; delete this service and recreate it");
        } else if (port < ports.first() || port > ports.last()) {
            add(
                    service,
                    "PortOutOfRange",
                    "Port " + port + " is not within " + ports.first() + "-" + ports.last()
                            + "; delete this service and recreate it");
        }
    }

    private void add(ResourceKey service, String reason, String message) {
        findings.add(new Finding(service, reason, message));
    }
}
