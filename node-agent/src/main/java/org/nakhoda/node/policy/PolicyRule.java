package org.nakhoda.node.policy;

import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.meta.Selectors;
import org.nakhoda.node.firewall.Protocol;

/**
 * One ingress or egress rule of a NetworkPolicy, parsed. Nothing else reads the rule's text.
 *
 * @param selectors the peers that are pods, by a text that is the same for selectors that mean the same
 * @param blocks the peers that are address ranges, without their exceptions
 */
record PolicyRule(
        boolean allPeers,
        SortedMap<String, PodSelector> selectors,
        Map<NftFamily, IntervalSet> blocks,
        boolean allPorts,
        Map<Protocol, IntervalSet> ports,
        SortedMap<String, Set<Protocol>> namedPorts) {
    private static final int MAX_PORT = 65535;

    /** @param namespaces empty for the policy's own namespace */
    record PodSelector(Optional<LabelSelector> namespaces, LabelSelector pods) {}

    /** @param namespace the policy's own */
    static PolicyRule parse(String namespace, PolicyDirection.Allowed source) throws UnusablePolicyException {
        PolicyRule rule = new PolicyRule(
                source.peers().isEmpty(),
                new TreeMap<>(),
                new EnumMap<>(NftFamily.class),
                source.ports().isEmpty(),
                new EnumMap<>(Protocol.class),
                new TreeMap<>());
        for (NetworkPolicyPeer peer : source.peers()) {
            if (peer == null
                    || peer.getIpBlock() == null
                            && peer.getPodSelector() == null
                            && peer.getNamespaceSelector() == null) {
                throw new UnusablePolicyException("A peer has no ipBlock, podSelector or namespaceSelector");
            } else if (peer.getIpBlock() != null) {
                rule.addBlock(peer.getIpBlock());
            } else {
                rule.addSelector(namespace, peer);
            }
        }
        for (NetworkPolicyPort port : source.ports()) {
            rule.addPort(Objects.requireNonNullElseGet(port, NetworkPolicyPort::new));
        }
        return rule;
    }

    /** An absent selector selects everything, as an empty one does. */
    static LabelSelector selector(io.fabric8.kubernetes.api.model.LabelSelector selector)
            throws UnusablePolicyException {
        try {
            return selector == null ? LabelSelector.everything() : Selectors.of(selector);
        } catch (RuntimeException e) {
            throw new UnusablePolicyException("A podSelector or namespaceSelector is not a valid label selector");
        }
    }

    private void addSelector(String namespace, NetworkPolicyPeer peer) throws UnusablePolicyException {
        LabelSelector pods = selector(peer.getPodSelector());
        Optional<LabelSelector> namespaces = peer.getNamespaceSelector() == null
                ? Optional.empty()
                : Optional.of(selector(peer.getNamespaceSelector()));
        // the separator is in no label, so that two namespaces' selectors never share a set by accident
        String where = namespaces.map(selector -> "namespaces|" + selector).orElse("namespace|" + namespace);
        selectors.put(where + "|" + pods, new PodSelector(namespaces, pods));
    }

    private void addBlock(IPBlock block) throws UnusablePolicyException {
        IpPrefix cidr = prefix(block.getCidr(), "ipBlock.cidr");
        IntervalSet addresses = new IntervalSet();
        addresses.add(cidr);
        for (String text : block.getExcept()) {
            IpPrefix except = prefix(text, "ipBlock.except");
            if (!cidr.overlaps(except)) {
                throw new UnusablePolicyException("ipBlock.except is not within ipBlock.cidr");
            }
            addresses.remove(except);
        }
        blocks.computeIfAbsent(NftFamily.of(cidr.address()), family -> new IntervalSet())
                .addAll(addresses);
    }

    private static IpPrefix prefix(String text, String field) throws UnusablePolicyException {
        return IpPrefix.tryParse(text)
                .orElseThrow(() -> new UnusablePolicyException(field + " is not a network such as 192.0.2.0/24"));
    }

    private void addPort(NetworkPolicyPort port) throws UnusablePolicyException {
        Protocol protocol = Protocol.tryParse(port.getProtocol())
                .orElseThrow(() -> new UnusablePolicyException("ports.protocol is not TCP, UDP or SCTP"));
        if (port.getPort() == null) {
            addPorts(protocol, 0, MAX_PORT);
        } else if (port.getPort().getStrVal() != null) {
            namedPorts
                    .computeIfAbsent(port.getPort().getStrVal(), name -> EnumSet.noneOf(Protocol.class))
                    .add(protocol);
        } else {
            Integer first = port.getPort().getIntVal();
            Integer last = port.getEndPort() == null ? first : port.getEndPort();
            if (!Protocol.isPort(first) || !Protocol.isPort(last) || last < first) {
                throw new UnusablePolicyException("ports.port and ports.endPort are not a range within 1 to 65535");
            }
            addPorts(protocol, first, last);
        }
    }

    private void addPorts(Protocol protocol, int first, int last) {
        ports.computeIfAbsent(protocol, absent -> new IntervalSet())
                .add(BigInteger.valueOf(first), BigInteger.valueOf(last));
    }
}
