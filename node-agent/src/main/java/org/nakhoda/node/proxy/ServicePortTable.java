package org.nakhoda.node.proxy;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHints;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.ForNode;
import io.fabric8.kubernetes.api.model.discovery.v1.ForZone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.api.networking.KubeDnsEndpointSlice;
import org.nakhoda.node.firewall.Protocol;

/**
 * Reads Services and EndpointSlices by the rules of Kubernetes' "Virtual IPs and Service Proxies", for one family of
 * addresses. Headless and ExternalName services have no ports here, nor have those that another proxy serves.
 *
 * <p>Nothing else in the proxy reads their text. What is invalid is left out and reported, and the rest is used.
 */
final class ServicePortTable {
    private static final String SERVICE_NAME = "kubernetes.io/service-name";
    private static final String HEADLESS = "service.kubernetes.io/headless";
    private static final String OTHER_PROXY = "service.kubernetes.io/service-proxy-name";
    private static final String SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";
    private static final Duration AFFINITY = Duration.ofHours(3);
    private static final Duration MAX_AFFINITY = Duration.ofDays(1);

    private static final int PORT_BYTES = 1024;
    private static final int ADDRESS_BYTES = 512;
    private static final int SOURCE_BYTES = 128;
    private static final int ENDPOINT_BYTES = 48;
    private static final int ENDPOINT_RULE_BYTES = 96;
    private static final int UDP_ENDPOINT_BYTES = 96;
    private static final int LOCAL_ENDPOINT_BYTES = 384;

    /** More than the heap that an affinity set takes: the kernel's time to load a table grows with the square of their number. */
    private static final int STICKY_ENDPOINT_BYTES = 8192;

    /** The same holds for the map of a port with many endpoints. */
    private static final int MAP_BYTES = 4096;

    private final Family family;
    private final String nodeName;
    private final Predicate<String> silent;
    private final ReservedAddresses reserved;

    /**
     * @param bytes an estimate of the heap that the ports' rules take
     * @param problems sentences for the Service's owner
     * @param tooLarge whether it has no ports because they would exceed the limit
     */
    record Parsed(List<ServicePort> ports, long bytes, SortedSet<String> problems, boolean tooLarge) {}

    /** @param silent whether another node has ceased to answer */
    ServicePortTable(Family family, String nodeName, Predicate<String> silent, ReservedAddresses reserved) {
        this.family = family;
        this.nodeName = nodeName;
        this.silent = silent;
        this.reserved = reserved;
    }

    /** {@code namespace/name} of the service that a slice is of; empty if the proxy has nothing to do with it. */
    static Optional<String> serviceOf(EndpointSlice slice) {
        Map<String, String> labels = slice.getMetadata().getLabels();
        return labels == null
                        || !labels.containsKey(SERVICE_NAME)
                        || labels.containsKey(HEADLESS)
                        || KubeDnsEndpointSlice.MANAGER.equals(labels.get(KubeDnsEndpointSlice.MANAGED_BY))
                ? Optional.empty()
                : Optional.of(slice.getMetadata().getNamespace() + "/" + labels.get(SERVICE_NAME));
    }

    /**
     * The ports of a service, in its order. Their size is ports times endpoints, so reading stops at the limit.
     *
     * @param limit in bytes
     */
    Parsed read(Service service, Collection<EndpointSlice> slices, long limit) {
        Reader reader = new Reader(service, limit);
        List<ServicePort> ports = clusterAddress(service)
                .map(address -> reader.ports(address, slices))
                .orElse(List.of());
        if (reader.bytes > limit) {
            reader.problems.add(
                    "The Service has no rules, because they exceed the namespace's share of the node's packet filter; use fewer ports, endpoints or external IPs.");
            return new Parsed(List.of(), 0, reader.problems, true);
        }
        return new Parsed(ports, reader.bytes, reader.problems, false);
    }

    private Optional<IpAddress> clusterAddress(Service service) {
        ServiceSpec spec = service.getSpec();
        Map<String, String> labels = service.getMetadata().getLabels();
        if (spec == null
                || "ExternalName".equals(spec.getType())
                || IpAddress.tryParse(spec.getClusterIP()).isEmpty()
                || labels != null && labels.containsKey(OTHER_PROXY)) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(spec.getClusterIP()), spec.getClusterIPs().stream())
                .flatMap(text -> IpAddress.tryParse(text).stream())
                .filter(this::ofFamily)
                .findFirst();
    }

    private boolean ofFamily(IpAddress address) {
        return Family.of(address) == family && !address.isMapped();
    }

    /** The name and protocol by which a Service's port finds the ports of its slices. */
    private record PortName(String name, Protocol protocol) {
        static Optional<PortName> of(String name, String protocol) {
            return Protocol.tryParse(protocol).map(known -> new PortName(Objects.requireNonNullElse(name, ""), known));
        }
    }

    /** The endpoints of one slice, which all its ports share, and one port number. */
    private record Targets(List<Endpoint> endpoints, int port) {}

    /** Reads one Service. */
    private final class Reader {
        private final Service service;
        private final ServiceSpec spec;
        private final Set<ReservedAddresses.Port> ownNodePorts;
        private final long limit;
        private final SortedSet<String> problems = new TreeSet<>();
        private long bytes;

        Reader(Service service, long limit) {
            this.service = service;
            this.spec = service.getSpec();
            this.ownNodePorts = ReservedAddresses.nodePorts(service);
            this.limit = limit;
        }

        List<ServicePort> ports(IpAddress clusterAddress, Collection<EndpointSlice> slices) {
            String key = service.getMetadata().getNamespace() + "/"
                    + service.getMetadata().getName();
            List<IpAddress> external = addresses(spec.getExternalIPs(), "spec.externalIPs", reserved::allowsExternal);
            List<IpAddress> balancers = balancers();
            Optional<List<IpPrefix>> sources = balancers.isEmpty() ? Optional.empty() : sources();
            Optional<Duration> affinity = affinity(spec);
            Map<PortName, List<Targets>> targets = targets(slices);
            List<ServicePort> ports = new ArrayList<>();
            for (io.fabric8.kubernetes.api.model.ServicePort port : spec.getPorts()) {
                Optional<PortName> name = PortName.of(port.getName(), port.getProtocol());
                if (name.isEmpty() || !Protocol.isPort(port.getPort())) {
                    problems.add("An entry of spec.ports is ignored: its port or protocol is invalid.");
                    continue;
                }
                Protocol protocol = name.get().protocol();
                List<Targets> its = targets.getOrDefault(name.get(), List.of());
                bytes += PORT_BYTES
                        + (long) ADDRESS_BYTES * (external.size() + balancers.size())
                        + (long) SOURCE_BYTES * sources.map(List::size).orElse(0);
                for (int i = 0; i < its.size() && bytes <= limit; i++) {
                    bytes += size(its.get(i).endpoints(), protocol, affinity.isPresent());
                }
                long count = its.stream()
                        .mapToLong(slice -> slice.endpoints().size())
                        .sum();
                bytes += count > ServiceRules.MAX_WITHOUT_MAP ? MAP_BYTES : count * ENDPOINT_RULE_BYTES;
                if (bytes > limit) {
                    break;
                }
                ports.add(new ServicePort(
                        key + ":"
                                + (name.get().name().isEmpty()
                                        ? protocol.name() + port.getPort()
                                        : name.get().name()),
                        protocol,
                        port.getPort(),
                        clusterAddress,
                        new ServicePort.ExternalAccess(
                                external,
                                free(balancers, protocol, port.getPort()),
                                sources,
                                Protocol.isPort(port.getNodePort()) ? port.getNodePort() : 0,
                                "Local".equals(spec.getExternalTrafficPolicy())),
                        affinity,
                        "Local".equals(spec.getInternalTrafficPolicy()),
                        merge(its)));
            }
            return ports;
        }

        private List<IpAddress> addresses(List<String> texts, String field, Predicate<IpAddress> allowed) {
            Set<IpAddress> addresses = new LinkedHashSet<>();
            for (String text : texts) {
                Optional<IpAddress> address = IpAddress.tryParse(text);
                if (address.isEmpty()) {
                    problems.add("An entry of " + field + " is ignored: it is not an IP address.");
                } else if (!allowed.test(address.get())) {
                    problems.add("An entry of " + field
                            + " is ignored: it is a loopback address or in the cluster's own networks.");
                } else if (ofFamily(address.get())) {
                    addresses.add(address.get());
                }
            }
            return List.copyOf(addresses);
        }

        /** A balancer that is a proxy (ipMode Proxy) sees what it is sent; the others' packets are as good as arrived. */
        private List<IpAddress> balancers() {
            if (service.getStatus() == null || service.getStatus().getLoadBalancer() == null) {
                return List.of();
            }
            List<String> texts = service.getStatus().getLoadBalancer().getIngress().stream()
                    .filter(ingress ->
                            ingress.getIp() != null && !ingress.getIp().isEmpty())
                    .filter(ingress -> ingress.getIpMode() == null || "VIP".equals(ingress.getIpMode()))
                    .map(LoadBalancerIngress::getIp)
                    .toList();
            return addresses(texts, "status.loadBalancer.ingress", reserved::allowsBalancer).stream()
                    .filter(address -> !reserved.others().contains(address))
                    .toList();
        }

        private List<IpAddress> free(List<IpAddress> balancers, Protocol protocol, int port) {
            List<IpAddress> free = balancers.stream()
                    .filter(address ->
                            !reserved.isInUse(address, new ReservedAddresses.Port(protocol, port), ownNodePorts))
                    .toList();
            if (free.size() < balancers.size()) {
                problems.add(
                        "Port " + port
                                + " is not served at this node's address: it is a node port, a host port or a port of the cluster.");
            }
            return free;
        }

        /** The field takes precedence over the annotation. Ranges that are invalid or of the other family admit nobody. */
        private Optional<List<IpPrefix>> sources() {
            List<String> texts = spec.getLoadBalancerSourceRanges();
            if (texts.isEmpty()) {
                Map<String, String> annotations = service.getMetadata().getAnnotations();
                String annotation = annotations == null ? null : annotations.get(SOURCE_RANGES);
                if (annotation == null || annotation.isBlank()) {
                    return Optional.empty();
                }
                texts = List.of(annotation.split(",", -1));
            }
            SortedSet<IpPrefix> ranges = new TreeSet<>();
            for (String text : texts) {
                IpPrefix.tryParse(text == null ? null : text.strip())
                        .map(IpPrefix::masked)
                        .ifPresentOrElse(
                                ranges::add,
                                () -> problems.add("A load balancer source range matches no client: it is not a CIDR"
                                        + " such as 192.0.2.0/24."));
            }
            // Kubernetes reads 0.0.0.0/0 as "no restriction", also for IPv6
            if (ranges.stream()
                    .anyMatch(range -> range.length() == 0 && (range.address().isIpv4() || family == Family.IPV6))) {
                return Optional.empty();
            }
            return Optional.of(
                    ranges.stream().filter(range -> ofFamily(range.address())).toList());
        }

        private Map<PortName, List<Targets>> targets(Collection<EndpointSlice> slices) {
            Map<PortName, List<Targets>> targets = new HashMap<>();
            for (EndpointSlice slice : slices) {
                if (family.text().equals(slice.getAddressType())) {
                    List<Endpoint> endpoints = slice.getEndpoints().stream()
                            .flatMap(endpoint -> endpoint(endpoint).stream())
                            .toList();
                    for (EndpointPort port : slice.getPorts()) {
                        if (Protocol.isPort(port.getPort())) {
                            PortName.of(port.getName(), port.getProtocol())
                                    .ifPresent(name -> targets.computeIfAbsent(name, absent -> new ArrayList<>())
                                            .add(new Targets(endpoints, port.getPort())));
                        } else if (port.getPort() != null && port.getPort() != 0) {
                            problems.add("A port of an EndpointSlice is ignored: it is not within 1 to 65535.");
                        }
                    }
                }
            }
            return targets;
        }

        /** Without its port. All addresses of an endpoint are the same place: the first is enough. */
        private Optional<Endpoint> endpoint(io.fabric8.kubernetes.api.model.discovery.v1.Endpoint endpoint) {
            if (endpoint.getAddresses().isEmpty()) {
                return Optional.empty();
            }
            Optional<IpAddress> address = IpAddress.tryParse(
                            endpoint.getAddresses().get(0))
                    .filter(ip -> ofFamily(ip) && !ip.isLoopback() && !ip.isUnspecified());
            if (address.isEmpty()) {
                problems.add(
                        "An endpoint is ignored: its address is a loopback address, or not of the EndpointSlice's addressType.");
            }
            EndpointConditions conditions = endpoint.getConditions();
            boolean terminating = conditions != null && Boolean.TRUE.equals(conditions.getTerminating());
            boolean serving = conditions == null || !Boolean.FALSE.equals(conditions.getServing());
            return address.map(ip -> new Endpoint(
                    ip,
                    0,
                    nodeName.equals(endpoint.getNodeName()),
                    conditions == null || !Boolean.FALSE.equals(conditions.getReady()),
                    terminating && serving,
                    endpoint.getNodeName() != null && silent.test(endpoint.getNodeName()),
                    zones(endpoint.getHints()),
                    nodes(endpoint.getHints())));
        }
    }

    private static long size(List<Endpoint> endpoints, Protocol protocol, boolean sticky) {
        long each = (long) ENDPOINT_BYTES
                + (protocol == Protocol.UDP ? UDP_ENDPOINT_BYTES : 0)
                + (sticky ? STICKY_ENDPOINT_BYTES : 0);
        return each * endpoints.size()
                + LOCAL_ENDPOINT_BYTES
                        * endpoints.stream().filter(Endpoint::local).count();
    }

    private static List<Endpoint> merge(List<Targets> all) {
        Map<Endpoint, Endpoint> byPlace =
                new TreeMap<>(Comparator.comparing(Endpoint::address).thenComparingInt(Endpoint::port));
        for (Targets targets : all) {
            for (Endpoint endpoint : targets.endpoints()) {
                Endpoint placed = endpoint.at(targets.port());
                // A new pod may have the address of one that is not wholly gone yet: then the new one counts.
                byPlace.merge(
                        placed,
                        placed,
                        (before, now) -> now.leaving() || !now.ready() && before.ready() ? before : now);
            }
        }
        return List.copyOf(byPlace.values());
    }

    private static Optional<Duration> affinity(ServiceSpec spec) {
        if (!"ClientIP".equals(spec.getSessionAffinity())) {
            return Optional.empty();
        }
        return Optional.ofNullable(spec.getSessionAffinityConfig())
                .map(config -> config.getClientIP())
                .map(clientIp -> clientIp.getTimeoutSeconds())
                .filter(seconds -> seconds > 0 && seconds <= MAX_AFFINITY.toSeconds())
                .map(Duration::ofSeconds)
                .or(() -> Optional.of(AFFINITY));
    }

    private static Set<String> zones(EndpointHints hints) {
        return hints == null
                ? Set.of()
                : hints.getForZones().stream()
                        .map(ForZone::getName)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
    }

    private static Set<String> nodes(EndpointHints hints) {
        return hints == null
                ? Set.of()
                : hints.getForNodes().stream()
                        .map(ForNode::getName)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
    }
}
