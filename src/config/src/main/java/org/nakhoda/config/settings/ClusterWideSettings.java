package org.nakhoda.config.settings;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.api.net.IpRange;

/** What all machines of a cluster have alike, and a newcomer is told: its networks, its ports and its domain. */
public final class ClusterWideSettings {
    public static final Set<Setting> ALL = Set.of(
            Setting.CLUSTER_CIDR,
            Setting.NODE_CIDR_MASK,
            Setting.NODE_CIDR_MASK_IPV6,
            Setting.SERVICE_CIDR,
            Setting.NETWORK,
            Setting.NETWORK_POLICIES,
            Setting.NODE_PORT_RANGE,
            Setting.CLUSTER_DOMAIN);

    private ClusterWideSettings() {}

    /** @return without the IPv6 mask where pods have no IPv6 addresses: an earlier version refuses what it does not know */
    public static Map<Setting, String> of(Settings settings) {
        Map<Setting, String> shared = new EnumMap<>(Map.of(
                Setting.CLUSTER_CIDR, joined(settings.clusterCidrs()),
                Setting.NODE_CIDR_MASK, Integer.toString(settings.nodeCidrMask()),
                Setting.SERVICE_CIDR, joined(settings.serviceCidrs()),
                Setting.NETWORK, settings.network(),
                Setting.NETWORK_POLICIES, Boolean.toString(settings.networkPolicies()),
                Setting.NODE_PORT_RANGE,
                        settings.nodePortRange().first() + "-"
                                + settings.nodePortRange().last(),
                Setting.CLUSTER_DOMAIN, settings.clusterDomain()));
        if (settings.clusterCidrs().size() > 1) {
            shared.put(Setting.NODE_CIDR_MASK_IPV6, Integer.toString(settings.nodeCidrMaskIpv6()));
        }
        return shared;
    }

    private static String joined(List<IpRange> ranges) {
        return ranges.stream().map(IpRange::toString).collect(Collectors.joining(","));
    }
}
