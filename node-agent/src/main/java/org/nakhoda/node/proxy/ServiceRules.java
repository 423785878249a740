package org.nakhoda.node.proxy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;

/**
 * The rules of a service's ports, as kube-proxy's nftables mode decides them. Chains of a port: {@code svc-} leads to the
 * endpoints of policy Cluster, {@code loc-} to those of policy Local, {@code ext-} takes what comes to an outside address,
 * {@code from-} lets only some sources pass, and with session affinity each endpoint has its {@code ep-}.
 */
final class ServiceRules {
    /** Up to this many endpoints get a rule each, because the kernel's time to load a table grows with the square of the number of maps. */
    static final int MAX_WITHOUT_MAP = 16;

    private final ProxyNodeConfig site;
    private final NftRulesOfOwner.Builder rules = new NftRulesOfOwner.Builder();

    private ServiceRules(ProxyNodeConfig site) {
        this.site = site;
    }

    static NftRulesOfOwner of(List<ServicePort> ports, ProxyNodeConfig site) {
        ServiceRules made = new ServiceRules(site);
        ports.forEach(made::add);
        return made.rules.build();
    }

    private void add(ServicePort port) {
        String name = ChainName.of(port);
        EndpointSelection choice = EndpointSelection.of(port.endpoints(), site);
        ServicePort.ExternalAccess outside = port.outside();
        boolean usesLocal = port.internalLocal() || outside.local() && outside.exists();
        boolean usesCluster = !port.internalLocal() || outside.exists();
        if (usesCluster && !choice.cluster().isEmpty()) {
            rules.chain("svc-" + name, ways(port, name, choice.cluster()));
        }
        if (usesLocal && !choice.local().isEmpty()) {
            rules.chain("loc-" + name, ways(port, name, choice.local()));
        }
        List<Endpoint> reachable = Stream.concat(
                        usesCluster ? choice.cluster().stream() : Stream.empty(),
                        usesLocal ? choice.local().stream() : Stream.empty())
                .distinct()
                .toList();
        for (Endpoint endpoint : reachable) {
            if (endpoint.local()) {
                rules.element(
                        ProxyBaseRules.HAIRPINS,
                        ProxyBaseRules.hairpin(endpoint.address(), port.protocol(), endpoint.port()));
            }
            port.affinity().ifPresent(timeout -> addSticky(port, name, endpoint, timeout));
        }
        addInside(port, name, choice);
        if (outside.exists()) {
            addOutside(port, name, choice);
        }
    }

    private void addInside(ServicePort port, String name, EndpointSelection choice) {
        IpAddress address = port.clusterAddress();
        boolean answeredByNode = site.dnsAddress().equals(Optional.of(address));
        if (!answeredByNode) {
            rules.element(ProxyBaseRules.CLUSTER_ADDRESSES, address.toString());
        }
        if (!choice.by(port.internalLocal()).isEmpty()) {
            rules.element(ProxyBaseRules.SERVICES, key(address, port), "goto " + chain(port.internalLocal()) + name);
        } else if (!answeredByNode) {
            rules.element(ProxyBaseRules.UNSERVED, key(address, port), verdict(choice));
        }
    }

    private void addOutside(ServicePort port, String name, EndpointSelection choice) {
        ServicePort.ExternalAccess outside = port.outside();
        List<IpAddress> addresses = Stream.concat(outside.addresses().stream(), outside.balancers().stream())
                .distinct()
                .toList();
        String nodePort = port.protocol() + " . " + outside.nodePort();
        boolean served = !choice.by(outside.local()).isEmpty();
        if (choice.anywhere()) {
            rules.chain("ext-" + name, entrance(outside.local(), served, name));
            addresses.forEach(
                    address -> rules.element(ProxyBaseRules.SERVICES, key(address, port), "goto ext-" + name));
            if (outside.nodePort() != 0) {
                rules.element(ProxyBaseRules.NODE_PORTS, nodePort, "goto ext-" + name);
            }
        }
        if (!served) {
            addresses.forEach(address -> rules.element(ProxyBaseRules.UNSERVED, key(address, port), verdict(choice)));
            if (outside.nodePort() != 0) {
                rules.element(ProxyBaseRules.UNSERVED_NODE_PORTS, nodePort, verdict(choice));
            }
        }
        if (outside.sources().isPresent() && !outside.balancers().isEmpty()) {
            rules.chain("from-" + name, sources(outside));
            outside.balancers()
                    .forEach(address ->
                            rules.element(ProxyBaseRules.RESTRICTED, key(address, port), "goto from-" + name));
        }
    }

    /** Nobody at all: refused at once. Somebody elsewhere: dropped, so that a balancer tries another node. */
    private static String verdict(EndpointSelection choice) {
        return choice.anywhere() ? "drop" : ProxyBaseRules.REFUSE;
    }

    private List<String> entrance(boolean local, boolean served, String name) {
        if (!local) {
            return List.of(ProxyBaseRules.MASQUERADE, "goto svc-" + name);
        }
        List<String> way = new ArrayList<>();
        // Pods and processes of the node reach all endpoints, as if they came back through a balancer.
        if (!site.podNetworks().isEmpty()) {
            way.add(site.ip() + " saddr " + ProxyNodeConfig.oneOf(site.podNetworks()) + " goto svc-" + name);
        }
        way.add("fib saddr type local " + ProxyBaseRules.MASQUERADE);
        way.add("fib saddr type local goto svc-" + name);
        if (served) {
            way.add("goto loc-" + name);
        }
        return way;
    }

    private List<String> sources(ServicePort.ExternalAccess outside) {
        String from = site.ip() + " saddr ";
        List<String> checks = new ArrayList<>();
        List<IpPrefix> ranges = outside.sources().orElseThrow();
        ranges.forEach(range -> checks.add(from + range + " return"));
        if (ranges.stream().anyMatch(range -> range.contains(site.nodeAddress()))) {
            // Where a balancer's address is the node's own, too, the node's processes come from it.
            outside.balancers().forEach(address -> checks.add(from + address + " return"));
        }
        checks.add("drop");
        return checks;
    }

    private static String chain(boolean local) {
        return local ? "loc-" : "svc-";
    }

    private static String key(IpAddress address, ServicePort port) {
        return address + " . " + port.protocol() + " . " + port.port();
    }

    /** One of the endpoints by chance, or the one that the client has been with. */
    private List<String> ways(ServicePort port, String name, List<Endpoint> endpoints) {
        if (port.affinity().isEmpty()) {
            return endpoints.size() <= MAX_WITHOUT_MAP
                    ? oneRuleEach(endpoints, endpoint -> translation(port, endpoint))
                    : List.of("meta l4proto " + port.protocol() + " dnat " + site.ip() + " addr . port to "
                            + randomEntry(endpoints, "map", endpoint -> endpoint.address() + " . " + endpoint.port()));
        }
        Function<Endpoint, String> verdict = endpoint -> "goto " + endpointChain(name, endpoint);
        List<String> ways = new ArrayList<>();
        for (Endpoint endpoint : endpoints) {
            String set = affinitySet(name, endpoint, port.affinity().get());
            ways.add(site.ip() + " saddr @" + set + " " + verdict.apply(endpoint));
        }
        ways.addAll(
                endpoints.size() <= MAX_WITHOUT_MAP
                        ? oneRuleEach(endpoints, verdict)
                        : List.of(randomEntry(endpoints, "vmap", verdict)));
        return ways;
    }

    /** Each rule takes an equal share of what the rules before it have left. */
    private static List<String> oneRuleEach(List<Endpoint> endpoints, Function<Endpoint, String> action) {
        List<String> ways = new ArrayList<>();
        for (Endpoint endpoint : endpoints) {
            int left = endpoints.size() - ways.size();
            ways.add((left == 1 ? "" : "numgen random mod " + left + " == 0 ") + action.apply(endpoint));
        }
        return ways;
    }

    private static String randomEntry(List<Endpoint> endpoints, String keyword, Function<Endpoint, String> value) {
        return IntStream.range(0, endpoints.size())
                .mapToObj(i -> i + " : " + value.apply(endpoints.get(i)))
                .collect(Collectors.joining(
                        ", ", "numgen random mod " + endpoints.size() + " " + keyword + " { ", " }"));
    }

    private String translation(ServicePort port, Endpoint endpoint) {
        return "meta l4proto " + port.protocol() + " dnat to " + site.target(endpoint);
    }

    private void addSticky(ServicePort port, String name, Endpoint endpoint, Duration timeout) {
        String set = affinitySet(name, endpoint, timeout);
        // A declared size would make the kernel allocate 2 MiB at once. Without one, it still stops at 65,535 clients.
        rules.set(set, "type " + site.addressType() + "; flags dynamic,timeout; timeout " + timeout.toSeconds() + "s;");
        rules.chain(
                endpointChain(name, endpoint),
                "update @" + set + " { " + site.ip() + " saddr }",
                translation(port, endpoint));
    }

    private static String endpointChain(String name, Endpoint endpoint) {
        return "ep-" + name + place(endpoint);
    }

    /** The timeout is part of the name because a set's timeout cannot be changed. */
    private static String affinitySet(String name, Endpoint endpoint, Duration timeout) {
        return ProxyRuleset.AFFINITY + timeout.toSeconds() + "-" + name + place(endpoint);
    }

    private static String place(Endpoint endpoint) {
        return "-" + endpoint.address().toString().replace(':', '.') + "-" + endpoint.port();
    }
}
