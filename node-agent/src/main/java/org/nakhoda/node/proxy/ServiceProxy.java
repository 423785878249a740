package org.nakhoda.node.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.settings.IpRange;
import org.nakhoda.api.settings.IpRange.Family;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.api.validation.Addresses;
import org.nakhoda.client.informer.Change;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.queue.Backoff;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.node.dns.DnsAddresses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's service rules, host ports and health ports in line with the cluster. Changes are only noted by name; one
 * loop looks at what was noted, so that a burst costs one transaction, and a change the price of its own service. A
 * transaction that fails is tried again, and everything is written anew each hour, lest somebody else has changed it.
 */
public final class ServiceProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceProxy.class);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(2));
    private static final Duration TRUST = Duration.ofHours(1);
    private static final String BY_SERVICE = "service";
    private static final String BY_NODE = "node";
    private static final String ZONE = "topology.kubernetes.io/zone";

    private final Settings settings;
    private final Informer<Node> nodes;
    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;
    private final Informer<Pod> pods;
    private final List<FamilyRules> families;
    private final SilentNodes silent = new SilentNodes();
    private final NodeCalls calls;
    private final HealthPorts health = new HealthPorts(() -> !behind());

    @GuardedBy("lock")
    private Optional<NodeHealth> nodeHealth = Optional.empty();

    private final ControllerRunner<String> runner;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private Noted noted = Noted.nothing();

    private long trustedUntil = System.nanoTime() + TRUST.toNanos();

    private volatile boolean failing;

    /**
     * What has changed since it was looked at last.
     *
     * @param nodes those that have fallen silent, or speak again
     */
    private record Noted(Set<ObjectName> services, Set<ObjectName> pods, Set<String> nodes) {
        static Noted nothing() {
            return new Noted(new HashSet<>(), new HashSet<>(), new HashSet<>());
        }
    }

    /** @param informers not started yet */
    public ServiceProxy(Settings settings, Informers informers, Executor executor) {
        this.settings = settings;
        this.runner = ControllerRunner.<String>named("service-proxy", node -> turn(), executor)
                .queue(() -> new WorkQueue<>(RETRY))
                .build();
        this.nodes = informers.of(Node.class);
        this.services = informers.of(Service.class);
        this.slices = informers.of(EndpointSlice.class);
        this.pods = informers.selected(Pod.class, Map.of("spec.nodeName", settings.nodeName()));
        this.families = Stream.concat(settings.clusterCidrs().stream(), settings.serviceCidrs().stream())
                .map(IpRange::family)
                .distinct()
                .map(family -> new FamilyRules(family, settings.nodeName(), silent::has))
                .toList();
        slices.index(
                BY_SERVICE, slice -> ServiceTable.serviceOf(slice).map(List::of).orElse(List.of()));
        slices.index(BY_NODE, ServiceProxy::nodesOf);
        this.calls = new NodeCalls(
                this::otherNodes,
                silent,
                changed -> note(seen -> {
                    seen.nodes().addAll(changed);
                    changed.stream()
                            .flatMap(node -> slices.indexed(BY_NODE, node).stream())
                            .flatMap(slice -> ServiceTable.serviceOf(slice).stream())
                            .map(ServiceProxy::name)
                            .forEach(seen.services()::add);
                }));
        services.onChange(change -> note(seen -> seen.services().add(name(change))));
        pods.onChange(change -> note(seen -> seen.pods().add(name(change))));
        slices.onChange(change -> note(seen -> {
            change.before()
                    .flatMap(ServiceTable::serviceOf)
                    .map(ServiceProxy::name)
                    .ifPresent(seen.services()::add);
            change.after()
                    .flatMap(ServiceTable::serviceOf)
                    .map(ServiceProxy::name)
                    .ifPresent(seen.services()::add);
        }));
        nodes.onChange(change -> {
            if (name(change).name().equals(settings.nodeName())) {
                note(seen -> {});
            }
        });
    }

    private static ObjectName name(Change<? extends HasMetadata> change) {
        return ObjectName.of(change.latest());
    }

    private static ObjectName name(String key) {
        int slash = key.indexOf('/');
        return new ObjectName(key.substring(0, slash), key.substring(slash + 1));
    }

    private static List<String> nodesOf(EndpointSlice slice) {
        return slice.getEndpoints().stream()
                .map(Endpoint::getNodeName)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private Map<String, String> otherNodes() {
        Map<String, String> addresses = new HashMap<>();
        for (Node node : nodes.all()) {
            String name = node.getMetadata().getName();
            if (node.getStatus() != null && !name.equals(settings.nodeName())) {
                node.getStatus().getAddresses().stream()
                        .filter(address -> "InternalIP".equals(address.getType()))
                        .map(NodeAddress::getAddress)
                        .filter(Addresses::isIp)
                        .findFirst()
                        .ifPresent(address -> addresses.put(name, address));
            }
        }
        return addresses;
    }

    /** To be called once the informers are synced: rules made of half a cluster would refuse the other half. */
    public void start() {
        ConnectionTracking.prepare();
        runner.start();
        runner.add(settings.nodeName());
        calls.start();
        openNodeHealth();
    }

    private void openNodeHealth() {
        try {
            NodeHealth opened = new NodeHealth(
                    NodeHealth.PORT, () -> !behind(), () -> nodes.get(ObjectName.clusterScoped(settings.nodeName())));
            synchronized (lock) {
                nodeHealth = Optional.of(opened);
            }
        } catch (IOException e) {
            LOG.warn("load balancers cannot ask for this node at port {}: {}", NodeHealth.PORT, e.getMessage());
        }
    }

    private void note(Consumer<Noted> change) {
        synchronized (lock) {
            change.accept(noted);
        }
        runner.add(settings.nodeName());
    }

    private Result turn() throws IOException {
        if (System.nanoTime() - trustedUntil >= 0) {
            families.forEach(FamilyRules::doubt);
            trustedUntil = System.nanoTime() + TRUST.toNanos();
        }
        Noted changes;
        synchronized (lock) {
            changes = noted;
            noted = Noted.nothing();
        }
        try {
            update(changes);
            failing = false;
        } catch (IOException | RuntimeException e) {
            failing = true;
            synchronized (lock) {
                noted.services().addAll(changes.services());
                noted.pods().addAll(changes.pods());
                noted.nodes().addAll(changes.nodes());
            }
            throw e;
        }
        return Result.after(TRUST);
    }

    private void update(Noted changes) throws IOException {
        String zone = nodes.get(ObjectName.clusterScoped(settings.nodeName()))
                .map(node -> node.getMetadata().getLabels())
                .map(labels -> labels.get(ZONE))
                .orElse("");
        for (FamilyRules family : families) {
            if (family.at(site(family.family(), zone))) {
                services.all().forEach(service -> changes.services().add(ObjectName.of(service)));
                pods.all().forEach(pod -> changes.pods().add(ObjectName.of(pod)));
            }
        }
        for (ObjectName name : changes.services()) {
            Optional<Service> service = services.get(name);
            List<EndpointSlice> its = slices.indexed(BY_SERVICE, name.toString());
            families.forEach(family -> family.set(name.toString(), service, its));
        }
        for (ObjectName name : changes.pods()) {
            Optional<Pod> pod = pods.get(name);
            families.forEach(family -> family.set(name.toString(), pod));
        }
        for (FamilyRules family : families) {
            family.apply();
        }
        Set<String> unanswered = changes.nodes().stream()
                .filter(silent::has)
                .flatMap(this::addressesOn)
                .collect(Collectors.toSet());
        families.forEach(family -> HalfOpenConnections.forget(family.family(), unanswered));
        for (ObjectName name : changes.services()) {
            tellHealth(name);
        }
    }

    private Stream<String> addressesOn(String node) {
        return slices.indexed(BY_NODE, node).stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> node.equals(endpoint.getNodeName()))
                .flatMap(endpoint -> endpoint.getAddresses().stream());
    }

    private Site site(Family family, String zone) {
        return new Site(
                family,
                settings.nodeName(),
                settings.nodeAddresses().stream()
                        .filter(address -> Family.of(address) == family)
                        .findFirst()
                        .orElse(settings.nodeAddress()),
                zone,
                ofFamily(settings.clusterCidrs(), family),
                ofFamily(settings.serviceCidrs(), family),
                ofFamily(settings.nodePortAddresses(), family),
                settings.ownNetwork(),
                family == Family.IPV4
                        ? settings.dnsServiceAddress()
                        : DnsAddresses.ipv6(services).orElse(""));
    }

    private static List<String> ofFamily(List<IpRange> ranges, Family family) {
        return ranges.stream()
                .filter(range -> range.family() == family)
                .map(IpRange::toString)
                .toList();
    }

    /** A port that cannot be opened leaves the rules alone; the service's next change tries again. */
    private void tellHealth(ObjectName name) {
        Optional<Service> service = services.get(name);
        int port = service.map(HealthPorts::wanted).orElse(0);
        int ready = port == 0
                ? 0
                : families.stream()
                        .mapToInt(family -> HealthPorts.readyHere(new ServiceTable(family.family(), settings.nodeName())
                                .read(service.get(), slices.indexed(BY_SERVICE, name.toString()))))
                        .max()
                        .orElse(0);
        try {
            health.set(name.toString(), port, ready);
        } catch (IOException e) {
            LOG.warn("{}", e.getMessage());
        }
    }

    private boolean behind() {
        return failing;
    }

    /** Stops following the cluster. The rules stay, so that a restart of the agent interrupts nothing. */
    @Override
    public void close() {
        runner.stop();
        synchronized (lock) {
            nodeHealth.ifPresent(NodeHealth::close);
        }
        calls.close();
        health.close();
    }

    /** Takes all rules away. */
    public static void removeRules() throws IOException {
        RulesetStore.remove();
    }
}
