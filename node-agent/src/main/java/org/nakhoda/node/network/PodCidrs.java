package org.nakhoda.node.network;

import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;

/** A node's pod CIDRs: one for each IP family, IPv4 first. */
final class PodCidrs {
    private PodCidrs() {}

    /** @return none as long as the node has not been given any; text that is not a network is left out */
    static List<IpRange> of(Node node) {
        if (node.getSpec() == null) {
            return List.of();
        }
        List<String> all = node.getSpec().getPodCIDRs();
        String one = node.getSpec().getPodCIDR();
        List<String> given = !all.isEmpty() || one == null || one.isEmpty() ? all : List.of(one);
        return given.stream()
                .flatMap(text -> IpPrefix.tryParse(text).stream())
                .map(prefix -> IpRange.of(prefix.masked()))
                .toList();
    }

    /** The node's own address among its pods, by which they reach everybody else. */
    static IpAddress gateway(IpRange pods) {
        return IpAddress.parse(pods.address(1));
    }
}
