package org.nakhoda.node.proxy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.node.budget.NamespaceByteBudget;
import org.nakhoda.node.firewall.NftCommand;
import org.nakhoda.node.firewall.Protocol;
import org.nakhoda.node.firewall.SavedNftTable;

/** Keeps the kernel in line with services and pods in one family of addresses: rules first, then flows that they do not touch. */
final class IpFamilyProxier {
    /** Heap of the rules of all Services and host ports, which the families divide. */
    static final long BUDGET_BYTES = 48L << 20;

    private static final int HOST_PORT_BYTES = 2048;

    private final Family family;
    private final Predicate<String> silent;
    private final NamespaceByteBudget budget;
    private final Map<String, Long> charged = new HashMap<>();
    private final Set<ObjectName> tooLarge = new HashSet<>();
    private boolean released;
    private final ProxyRulesetWriter store;
    private final Map<String, NftRulesOfOwner> changes = new HashMap<>();
    private final Map<String, List<UdpConntrackEntries.Frontend>> fronts = new HashMap<>();
    private final List<UdpConntrackEntries.Frontend> newFronts = new ArrayList<>();
    private ProxyNodeConfig site;

    /**
     * @param silent whether another node has ceased to answer
     * @param budgetBytes this family's part of {@link #BUDGET_BYTES}
     */
    IpFamilyProxier(Family family, Predicate<String> silent, long budgetBytes, NftCommand nft) {
        this.family = family;
        this.silent = silent;
        this.budget = new NamespaceByteBudget(budgetBytes);
        this.store = new ProxyRulesetWriter(family, nft);
    }

    Family family() {
        return family;
    }

    /** @return whether this is another site than before: then all services have to be set again */
    boolean at(ProxyNodeConfig now) {
        boolean other = !now.equals(site);
        if (other) {
            site = now;
            changes.put("node", ProxyBaseRules.of(now));
        }
        return other;
    }

    /** Notes what a service wants now; empty if it is gone. */
    ServicePortTable.Parsed set(
            ObjectName name, Optional<Service> found, Collection<EndpointSlice> slices, ReservedAddresses reserved) {
        String owner = "service " + name;
        long before = release(owner, name);
        ServicePortTable.Parsed parsed = found.map(
                        service -> new ServicePortTable(family, site.nodeName(), silent, reserved)
                                .read(service, slices, budget.available(name.namespace())))
                .orElseGet(() -> new ServicePortTable.Parsed(List.of(), 0, new TreeSet<>(), false));
        charge(owner, name, parsed.bytes());
        released |= parsed.bytes() < before;
        if (parsed.tooLarge()) {
            tooLarge.add(name);
        } else {
            tooLarge.remove(name);
        }
        note(owner, ServiceRules.of(parsed.ports(), site), fronts(parsed.ports()));
        return parsed;
    }

    /**
     * Notes what a pod wants now; empty if it is gone.
     *
     * @param problems is given sentences for the pod's owner
     */
    void set(ObjectName name, Optional<Pod> found, Consumer<String> problems) {
        String owner = "pod " + name;
        long before = release(owner, name);
        List<HostPorts.HostPort> ports =
                found.map(pod -> HostPorts.read(pod, family, problems)).orElse(List.of());
        if (!charge(owner, name, (long) ports.size() * HOST_PORT_BYTES)) {
            problems.accept(
                    "No host port is opened, because they exceed the namespace's share of the node's packet filter.");
            ports = List.of();
        }
        released |= (long) ports.size() * HOST_PORT_BYTES < before;
        note(owner, HostPorts.rules(name.toString(), ports, site), hostFronts(ports));
    }

    private long release(String owner, ObjectName name) {
        long bytes = Objects.requireNonNullElse(charged.remove(owner), 0L);
        budget.release(name.namespace(), bytes);
        return bytes;
    }

    private boolean charge(String owner, ObjectName name, long bytes) {
        boolean fits = budget.tryCharge(name.namespace(), bytes);
        if (fits && bytes > 0) {
            charged.put(owner, bytes);
        }
        return fits;
    }

    /** The Services that were too large and may fit now, because other rules have shrunk since the last call. */
    Set<ObjectName> mayFit() {
        Set<ObjectName> names = released ? Set.copyOf(tooLarge) : Set.of();
        released = false;
        return names;
    }

    private void note(String owner, NftRulesOfOwner rules, List<UdpConntrackEntries.Frontend> now) {
        changes.put(owner, rules);
        List<UdpConntrackEntries.Frontend> before = now.isEmpty() ? fronts.remove(owner) : fronts.put(owner, now);
        if (!now.equals(before)) {
            newFronts.addAll(now);
        }
    }

    private static List<UdpConntrackEntries.Frontend> fronts(List<ServicePort> ports) {
        List<UdpConntrackEntries.Frontend> fronts = new ArrayList<>();
        for (ServicePort port : ports) {
            if (port.protocol() == Protocol.UDP) {
                Set<UdpConntrackEntries.Backend> places =
                        Endpoint.answering(port.endpoints().stream()
                                        .filter(Endpoint::serving)
                                        .toList())
                                .stream()
                                .map(endpoint -> new UdpConntrackEntries.Backend(endpoint.address(), endpoint.port()))
                                .collect(Collectors.toUnmodifiableSet());
                ServicePort.ExternalAccess outside = port.outside();
                Stream.of(List.of(port.clusterAddress()), outside.addresses(), outside.balancers())
                        .flatMap(List::stream)
                        .forEach(address -> fronts.add(
                                new UdpConntrackEntries.Frontend(Optional.of(address), port.port(), places)));
                if (outside.nodePort() != 0) {
                    fronts.add(new UdpConntrackEntries.Frontend(Optional.empty(), outside.nodePort(), places));
                }
            }
        }
        return fronts;
    }

    /** Host ports may be as common as 53: only what was sent to the node itself is looked at. */
    private List<UdpConntrackEntries.Frontend> hostFronts(List<HostPorts.HostPort> ports) {
        return ports.stream()
                .filter(port -> port.protocol() == Protocol.UDP)
                .map(port -> new UdpConntrackEntries.Frontend(
                        Optional.of(port.hostAddress().orElse(site.nodeAddress())),
                        port.hostPort(),
                        Set.of(new UdpConntrackEntries.Backend(port.podAddress(), port.podPort()))))
                .toList();
    }

    /** Carries out what has been noted. After a failure it is carried out by the next call. */
    void apply() throws IOException {
        Map<String, NftRulesOfOwner> noted = Map.copyOf(changes);
        changes.clear();
        store.apply(noted);
        List<UdpConntrackEntries.Frontend> changed = List.copyOf(newFronts);
        newFronts.clear();
        UdpConntrackEntries.forget(family, changed);
    }

    /** Has the next {@link #apply} restore the table if another program has removed its rules. */
    void verify() throws IOException {
        store.verify();
    }

    void saveTo(SavedNftTable copy) {
        store.saveTo(copy);
    }

    /** Has the next {@link #apply} write everything, whatever others have done to the table. */
    void doubt() {
        store.doubt();
    }
}
