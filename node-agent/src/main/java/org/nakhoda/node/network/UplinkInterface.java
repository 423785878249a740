package org.nakhoda.node.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;

/**
 * The network interface that connects the node to the others.
 *
 * @param mtu the longest packet
 * @param links the networks whose addresses are reached without a router; none if the node's address is not its own, as
 *     behind a translation of addresses
 */
public record UplinkInterface(int mtu, List<IpRange> links) {
    private static final int USUAL_MTU = 1500;

    public UplinkInterface {
        links = List.copyOf(links);
    }

    /** @param nodeAddresses IP addresses, never names */
    static UplinkInterface of(List<String> nodeAddresses) throws IOException {
        List<IpRange> links = new ArrayList<>();
        int mtu = Integer.MAX_VALUE;
        for (String nodeAddress : nodeAddresses) {
            InetAddress address = IpAddress.parse(nodeAddress).toInetAddress();
            NetworkInterface device = NetworkInterface.getByInetAddress(address);
            if (device != null) {
                // The loopback device's MTU is more than a pod's link can have, and says nothing about the network.
                mtu = Math.min(mtu, device.isLoopback() ? USUAL_MTU : device.getMTU());
                device.getInterfaceAddresses().stream()
                        .filter(own -> own.getAddress().equals(address))
                        .map(own -> IpRange.around(nodeAddress, own.getNetworkPrefixLength()))
                        .findFirst()
                        .ifPresent(links::add);
            }
        }
        return new UplinkInterface(mtu == Integer.MAX_VALUE ? USUAL_MTU : mtu, links);
    }

    boolean reaches(IpAddress address) {
        return links.stream().anyMatch(link -> link.toPrefix().contains(address));
    }
}
