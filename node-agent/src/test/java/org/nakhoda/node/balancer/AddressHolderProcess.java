package org.nakhoda.node.balancer;

import java.io.IOException;
import java.util.Set;
import org.nakhoda.api.net.IpAddress;

/** A node's process, on its own in a network namespace: holds an address until the link must know it. */
final class AddressHolderProcess {
    private AddressHolderProcess() {}

    /** @param arguments the node's own address and the one to hold */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ProxyNeighborAddresses link = new ProxyNeighborAddresses(IpAddress.parse(arguments[0]));
        while (link.hold(Set.of(IpAddress.parse(arguments[1])))) {
            Thread.sleep(1100);
        }
    }
}
