package org.nakhoda.config.resolver;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * An IP address of this machine.
 *
 * @param device the network interface that has it
 * @param prefixLength of the network that the interface reaches with it
 */
public record HostAddress(String device, String address, int prefixLength) {
    /** In the kernel's order: interfaces by their index, and an interface's primary address before those that were added to it. */
    public static List<HostAddress> all() {
        List<NetworkInterface> devices;
        try {
            devices = Collections.list(NetworkInterface.getNetworkInterfaces());
        } catch (SocketException noAddressAtAll) {
            return List.of();
        }
        devices.sort(Comparator.comparingInt(NetworkInterface::getIndex));
        List<HostAddress> all = new ArrayList<>();
        for (NetworkInterface device : devices) {
            int start = all.size();
            // Java lists an interface's addresses in reverse.
            device.getInterfaceAddresses()
                    .forEach(each -> all.add(
                            start,
                            new HostAddress(device.getName(), text(each.getAddress()), each.getNetworkPrefixLength())));
        }
        return List.copyOf(all);
    }

    private static String text(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }

    boolean isIpv4() {
        return !address.contains(":");
    }

    /** Whether it is on one of the node agent's devices, or is the gateway address on the host's end of a pod's link. */
    public boolean ofPodNetwork() {
        return device.equals("nakhoda0")
                || device.equals("nakhoda-vxlan")
                || device.matches("veth[0-9a-f]{8}") && prefixLength == (isIpv4() ? 32 : 128);
    }
}
