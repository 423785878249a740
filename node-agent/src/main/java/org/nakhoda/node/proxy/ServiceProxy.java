package org.nakhoda.node.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.dns.DnsListenAddresses;
import org.nakhoda.node.event.ObjectWarnings;
import org.nakhoda.node.firewall.NftCommand;
import org.nakhoda.node.firewall.NftTableFingerprint;
import org.nakhoda.node.firewall.SavedNftTable;
import org.nakhoda.node.peers.NodeSummaries;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's service rules, host ports and health ports in line with the cluster. Changes are only noted by name; one
 * loop looks at what was noted, so that a burst costs one transaction, and a change the price of its own service. A
 * transaction that fails is tried again. The tables are verified every two seconds (see {@link NftTableFingerprint}) and rewritten each hour.
 */
public final class ServiceProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceProxy.class);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(2));
    private static final String API_SERVICE = "default/kubernetes";
    private static final int MAX_PROBLEMS = 5;
    private static final String BY_SERVICE = "service";
    private static final String BY_NODE = "node";

    private final Settings settings;
    private final NodeSummaries nodes;
    private final Informer<Node> ownNode;
    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;
    private final Informer<Pod> pods;
    private final Informer<ServiceCIDR> serviceCidrs;
    private final List<IpFamilyProxier> families;
    private final Map<Family, SavedNftTable> saved = new EnumMap<>(Family.class);
    private final MetricRegistry registry = new MetricRegistry();
    private final ProxyMetrics metrics = new ProxyMetrics(registry, InstantSource.system());
    private final Executor executor;
    private final UnreachableNodes silent = new UnreachableNodes();
    private final NodePinger calls;
    private final ObjectWarnings serviceWarnings;
    private final ObjectWarnings podWarnings;
    private final ServiceReservations reservations = new ServiceReservations();
    /** The addresses at which the other nodes are pinged, by name. */
    private final SortedMap<String, IpAddress> otherNodes = new ConcurrentSkipListMap<>();

    private final AtomicBoolean reservedChanged = new AtomicBoolean(true);
    private final HealthCheckNodePorts health = new HealthCheckNodePorts(() -> !behind());

    @GuardedBy("lock")
    private Optional<ProxyHealthz> nodeHealth = Optional.empty();

    private final ControllerRunner<String> runner;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private PendingChanges noted = PendingChanges.nothing();

    private ReservedAddresses reserved;
    private long verifiedAt = System.nanoTime();
    private long trustedUntil = System.nanoTime() + NftTableFingerprint.REWRITE_INTERVAL.toNanos();

    private volatile boolean failing;

    /**
     * What has changed since it was looked at last.
     *
     * @param nodes those that have fallen silent, or speak again
     */
    private record PendingChanges(Set<ObjectName> services, Set<ObjectName> pods, Set<String> nodes) {
        static PendingChanges nothing() {
            return new PendingChanges(new HashSet<>(), new HashSet<>(), new HashSet<>());
        }
    }

    /** @param informers not started yet */
    public ServiceProxy(
            Settings settings, Informers informers, NodeSummaries nodes, EventRecorder events, Executor executor) {
        this.serviceWarnings = new ObjectWarnings(events, "InvalidServiceRules");
        this.podWarnings = new ObjectWarnings(events, "InvalidHostPort");
        this.settings = settings;
        this.runner = ControllerRunner.<String>named("service-proxy", node -> turn(), executor)
                .queue(() -> new WorkQueue<>(RETRY))
                .build();
        this.nodes = nodes;
        this.ownNode = informers.selected(Node.class, Map.of("metadata.name", settings.nodeName()));
        this.services = informers.of(Service.class);
        this.slices = informers.of(EndpointSlice.class);
        this.serviceCidrs = informers.of(ServiceCIDR.class);
        this.pods = informers.selected(Pod.class, Map.of("spec.nodeName", settings.nodeName()));
        List<Family> used = Stream.concat(settings.clusterCidrs().stream(), settings.serviceCidrs().stream())
                .map(IpRange::family)
                .distinct()
                .toList();
        this.families = used.stream()
                .map(family -> new IpFamilyProxier(
                        family, silent::has, IpFamilyProxier.BUDGET_BYTES / used.size(), NftCommand.HOST))
                .toList();
        this.executor = executor;
        used.forEach(family -> saved.put(
                family,
                new SavedNftTable(
                        NftCommand.HOST,
                        ProxyRuleset.table(family),
                        PodDirectoryLayout.of(settings).savedTables())));
        slices.index(
                BY_SERVICE,
                slice -> ServicePortTable.serviceOf(slice).map(List::of).orElse(List.of()));
        slices.index(BY_NODE, ServiceProxy::nodesOf);
        this.calls = new NodePinger(
                otherNodes,
                silent,
                changed -> note(seen -> {
                    seen.nodes().addAll(changed);
                    changed.stream()
                            .flatMap(node -> slices.indexed(BY_NODE, node).stream())
                            .flatMap(slice -> ServicePortTable.serviceOf(slice).stream())
                            .map(ServiceProxy::name)
                            .forEach(seen.services()::add);
                }));
        services.onChange(change -> {
            if (reservations.update(name(change), change.after())) {
                reservedChanged.set(true);
            }
            note(seen -> seen.services().add(name(change)));
        });
        serviceCidrs.onChange(change -> {
            reservedChanged.set(true);
            note(seen -> {});
        });
        pods.onChange(change -> {
            if (!hostPorts(change.before()).equals(hostPorts(change.after()))) {
                reservedChanged.set(true);
            }
            note(seen -> seen.pods().add(name(change)));
        });
        slices.onChange(change -> note(seen -> {
            change.after().ifPresent(slice -> metrics.changed(change.before(), slice));
            change.before()
                    .flatMap(ServicePortTable::serviceOf)
                    .map(ServiceProxy::name)
                    .ifPresent(seen.services()::add);
            change.after()
                    .flatMap(ServicePortTable::serviceOf)
                    .map(ServiceProxy::name)
                    .ifPresent(seen.services()::add);
        }));
        nodes.onChange(change -> {
            if (!name(change).name().equals(settings.nodeName())) {
                change.after()
                        .flatMap(ServiceProxy::pingAddress)
                        .ifPresentOrElse(
                                address -> otherNodes.put(name(change).name(), address),
                                () -> otherNodes.remove(name(change).name()));
            }
            boolean moved = !change.before()
                    .map(ReservedAddresses::addresses)
                    .equals(change.after().map(ReservedAddresses::addresses));
            if (moved) {
                reservedChanged.set(true);
            }
            if (moved || name(change).name().equals(settings.nodeName())) {
                note(seen -> {});
            }
        });
    }

    private static ObjectName name(InformerEvent<? extends HasMetadata> change) {
        return ObjectName.of(change.latest());
    }

    private static ObjectName name(String key) {
        int slash = key.indexOf('/');
        return new ObjectName(key.substring(0, slash), key.substring(slash + 1));
    }

    private static List<ContainerPort> hostPorts(Optional<Pod> pod) {
        return pod.map(HostPorts::requested).orElse(List.of());
    }

    private static List<String> nodesOf(EndpointSlice slice) {
        return slice.getEndpoints().stream()
                .map(Endpoint::getNodeName)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private static Optional<IpAddress> pingAddress(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getAddresses().stream())
                .filter(address -> "InternalIP".equals(address.getType()))
                .map(NodeAddress::getAddress)
                .flatMap(address -> IpAddress.tryParse(address).stream())
                .filter(IpAddress::isGlobalUnicast)
                .findFirst();
    }

    /** Keeps the previous agent's rules in place until {@link #start}. Needs no master. */
    public void keepSavedRules() {
        saved.values().forEach(table -> table.startRestoring(executor));
    }

    /** To be called once the informers are synced: rules made of half a cluster would refuse the other half. */
    public void start() {

        ConntrackSettings.prepare();
        saved.values().forEach(SavedNftTable::stopRestoring);
        runner.start();
        runner.add(settings.nodeName());
        calls.start();
        openNodeHealth();
    }

    private void openNodeHealth() {
        try {
            ProxyHealthz opened = new ProxyHealthz(
                    ProxyHealthz.PORT,
                    () -> !behind(),
                    metrics::lastSynced,
                    () -> ownNode.get(ObjectName.clusterScoped(settings.nodeName())));
            synchronized (lock) {
                nodeHealth = Optional.of(opened);
            }
        } catch (IOException e) {
            LOG.warn("Failed to serve load balancer health checks on port {}: {}", ProxyHealthz.PORT, e.getMessage());
        }
    }

    private void note(Consumer<PendingChanges> change) {
        synchronized (lock) {
            change.accept(noted);
        }
        runner.add(settings.nodeName());
    }

    private Result turn() throws IOException {
        if (System.nanoTime() - trustedUntil >= 0) {
            families.forEach(IpFamilyProxier::doubt);
            trustedUntil = System.nanoTime() + NftTableFingerprint.REWRITE_INTERVAL.toNanos();
        }
        Instant began = Instant.now();
        List<Family> used = families.stream().map(IpFamilyProxier::family).toList();
        PendingChanges changes;
        synchronized (lock) {
            changes = noted;
            noted = PendingChanges.nothing();
        }
        try {
            verify(changes);
            update(changes);
            failing = false;
            metrics.synced(used, began);
        } catch (IOException | RuntimeException e) {
            failing = true;
            metrics.failed(used);
            synchronized (lock) {
                noted.services().addAll(changes.services());
                noted.pods().addAll(changes.pods());
                noted.nodes().addAll(changes.nodes());
            }
            throw e;
        }
        return Result.after(NftTableFingerprint.CHECK_INTERVAL);
    }

    private void verify(PendingChanges changes) throws IOException {
        // half the interval, so that a timer that fires a little early does not skip a check
        if (System.nanoTime() - verifiedAt < NftTableFingerprint.CHECK_INTERVAL.toNanos() / 2) {
            return;
        }
        verifiedAt = System.nanoTime();
        ConntrackSettings.prepare();
        for (IpFamilyProxier family : families) {
            family.verify();
            family.saveTo(saved.get(family.family()));
            changes.services().addAll(family.mayFit());
        }
    }

    /** When what is reserved changes, the load balancers have to be read again. */
    private void updateReserved(PendingChanges changes) {
        if (reservedChanged.getAndSet(false) || changes.services().contains(name(API_SERVICE))) {
            ReservedAddresses now = ReservedAddresses.of(
                    settings,
                    nodes.all(),
                    pods.all(),
                    slices.indexed(BY_SERVICE, API_SERVICE),
                    serviceCidrs.all(),
                    reservations.nodePorts());
            if (!now.equals(reserved)) {
                reserved = now;
                changes.services().addAll(reservations.loadBalancers());
            }
        }
    }

    private void update(PendingChanges changes) throws IOException {
        updateReserved(changes);
        String zone = nodes.get(settings.nodeName())
                .map(node -> node.getMetadata().getLabels())
                .map(labels -> labels.get(NodeSummaries.ZONE))
                .orElse("");
        for (IpFamilyProxier family : families) {
            if (family.at(site(family.family(), zone))) {
                services.stream().forEach(service -> changes.services().add(ObjectName.of(service)));
                pods.all().forEach(pod -> changes.pods().add(ObjectName.of(pod)));
            }
        }
        Map<ObjectName, Integer> readyHere = new HashMap<>();
        for (ObjectName name : changes.services()) {
            Optional<Service> service = services.get(name);
            List<EndpointSlice> its = slices.indexed(BY_SERVICE, name.toString());
            Set<String> problems = new TreeSet<>();
            for (IpFamilyProxier family : families) {
                ServicePortTable.Parsed parsed = family.set(name, service, its, reserved);
                problems.addAll(parsed.problems());
                readyHere.merge(name, HealthCheckNodePorts.readyHere(parsed.ports()), Math::max);
            }
            serviceWarnings.set(name.toString(), warning(service, problems));
        }
        for (ObjectName name : changes.pods()) {
            Optional<Pod> pod = pods.get(name);
            Set<String> problems = new TreeSet<>();
            families.forEach(family -> family.set(name, pod, problems::add));
            podWarnings.set(name.toString(), warning(pod, problems));
        }
        for (IpFamilyProxier family : families) {
            family.apply();
        }
        Set<IpAddress> unanswered = changes.nodes().stream()
                .filter(silent::has)
                .flatMap(this::addressesOn)
                .collect(Collectors.toSet());
        families.forEach(family -> UnansweredTcpConnections.forget(family.family(), unanswered));
        readyHere.forEach(this::tellHealth);
    }

    private static Optional<ObjectWarnings.Warning> warning(
            Optional<? extends HasMetadata> object, Set<String> problems) {
        return object.filter(present -> !problems.isEmpty())
                .map(present -> new ObjectWarnings.Warning(
                        present, problems.stream().limit(MAX_PROBLEMS).collect(Collectors.joining(" "))));
    }

    private Stream<IpAddress> addressesOn(String node) {
        return slices.indexed(BY_NODE, node).stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> node.equals(endpoint.getNodeName()))
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .flatMap(address -> IpAddress.tryParse(address).stream());
    }

    private ProxyNodeConfig site(Family family, String zone) {
        return new ProxyNodeConfig(
                family,
                settings.nodeName(),
                IpAddress.parse(settings.nodeAddresses().stream()
                        .filter(address -> Family.of(address) == family)
                        .findFirst()
                        .orElse(settings.nodeAddress())),
                zone,
                ofFamily(settings.clusterCidrs(), family),
                ofFamily(reserved.serviceNetworks(), family),
                ofFamily(settings.nodePortAddresses(), family),
                settings.ownNetwork(),
                family == Family.IPV4
                        ? Optional.of(IpAddress.parse(settings.dnsServiceAddress()))
                        : DnsListenAddresses.ipv6(services));
    }

    private static List<IpPrefix> ofFamily(List<IpRange> ranges, Family family) {
        return ranges.stream()
                .filter(range -> range.family() == family)
                .map(IpRange::toPrefix)
                .toList();
    }

    /** A port that cannot be opened leaves the rules alone; the service's next change tries again. */
    private void tellHealth(ObjectName name, int ready) {
        int port = services.get(name).map(HealthCheckNodePorts::wanted).orElse(0);
        try {
            health.set(name.toString(), port, ready);
        } catch (IOException e) {
            LOG.warn("Failed to open the health check port of Service {}: {}", name, e.getMessage());
        }
    }

    public MetricRegistry metrics() {
        return registry;
    }

    private boolean behind() {
        return failing;
    }

    /** Stops following the cluster. The rules stay, so that a restart of the agent interrupts nothing. */
    @Override
    public void close() {
        saved.values().forEach(SavedNftTable::stopRestoring);
        runner.stop();
        synchronized (lock) {
            nodeHealth.ifPresent(ProxyHealthz::close);
        }
        calls.close();
        health.close();
    }

    /** Takes all rules away. */
    public static void removeRules() throws IOException {
        ProxyRulesetWriter.remove();
    }
}
