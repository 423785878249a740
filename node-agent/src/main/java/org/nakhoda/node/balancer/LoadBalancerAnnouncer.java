package org.nakhoda.node.balancer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.firewall.NftTableFingerprint;
import org.nakhoda.node.peers.NodeSummaries;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Announces the load balancer pool addresses that this node owns, as the cluster changes. Without a pool it does nothing. */
public final class LoadBalancerAnnouncer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoadBalancerAnnouncer.class);
    /** Well before what is lent ends. */
    private static final Duration RENEWAL = Duration.ofSeconds(20);

    private static final Duration PAUSE = Duration.ofMillis(1100);
    private static final String BY_SERVICE = "balancer-service";
    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private final String nodeName;
    private final List<IpRange> pool;
    private final NodeSummaries nodes;
    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;
    /** The Services of type LoadBalancer. */
    private final Set<ObjectName> balancers = ConcurrentHashMap.newKeySet();

    private final ProxyNeighborAddresses link;
    private final Thread worker = new Thread(this::work, "pool-announcer");
    private final Object lock = new Object();

    @GuardedBy("lock")
    private boolean dirty = true;

    @GuardedBy("lock")
    private boolean closed;

    /** @param informers not started yet */
    public LoadBalancerAnnouncer(Settings settings, Informers informers, NodeSummaries nodes) {
        this.nodeName = settings.nodeName();
        this.pool = settings.balancerAddresses().orElse(List.of());
        this.nodes = nodes;
        this.services = informers.of(Service.class);
        this.slices = informers.of(EndpointSlice.class);
        this.link = new ProxyNeighborAddresses(IpAddress.parse(settings.nodeAddress()));
        worker.setDaemon(true);
        if (!pool.isEmpty()) {
            slices.index(BY_SERVICE, slice -> serviceOf(slice).map(ObjectName::toString).stream()
                    .toList());
            nodes.onChange(change -> changed());
            services.onChange(this::serviceChanged);
            slices.onChange(this::sliceChanged);
        }
    }

    private void serviceChanged(InformerEvent<Service> change) {
        ObjectName name = ObjectName.of(change.latest());
        if (!change.isDeletion()
                && "LoadBalancer".equals(change.latest().getSpec().getType())) {
            balancers.add(name);
            changed();
        } else if (balancers.remove(name)) {
            changed();
        }
    }

    private void sliceChanged(InformerEvent<EndpointSlice> change) {
        if (Stream.concat(change.before().stream(), change.after().stream())
                .flatMap(slice -> serviceOf(slice).stream())
                .anyMatch(balancers::contains)) {
            changed();
        }
    }

    private static Optional<ObjectName> serviceOf(EndpointSlice slice) {
        return Optional.ofNullable(slice.getMetadata().getLabels())
                .map(labels -> labels.get(SERVICE_NAME))
                .map(name -> new ObjectName(slice.getMetadata().getNamespace(), name));
    }

    /** To be called once the informers are synced. */
    public void start() {
        if (!pool.isEmpty()) {
            worker.start();
        }
    }

    private void changed() {
        synchronized (lock) {
            dirty = true;
            lock.notifyAll();
        }
    }

    private void work() {
        AddressOwnerElection election = new AddressOwnerElection(pool);
        Set<IpAddress> won = new TreeSet<>();
        long renewedAt = System.nanoTime();
        boolean fresh = false;
        try {
            while (!isClosed()) {
                boolean changed = awaitChange(fresh ? PAUSE : NftTableFingerprint.CHECK_INTERVAL);
                if (changed) {
                    won = election.won(
                            nodeName,
                            balancers.stream()
                                    .flatMap(name -> services.get(name).stream())
                                    .toList(),
                            nodes.all(),
                            this::endpoints);
                }
                try {
                    if (changed || fresh || System.nanoTime() - renewedAt > RENEWAL.toNanos() || !link.isIntact()) {
                        fresh = link.hold(won);
                        renewedAt = System.nanoTime();
                    }
                } catch (IOException e) {
                    LOG.warn(
                            "Failed to announce some of the load balancer addresses {}, retrying: {}",
                            won,
                            e.getMessage());
                }
                Thread.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isClosed() {
        synchronized (lock) {
            return closed;
        }
    }

    /** @return false if it is only time to verify or renew */
    private boolean awaitChange(Duration longest) throws InterruptedException {
        synchronized (lock) {
            long end = System.nanoTime() + longest.toNanos();
            long left = longest.toMillis();
            while (!dirty && !closed && left > 0) {
                lock.wait(left);
                left = Duration.ofNanos(end - System.nanoTime()).toMillis();
            }
            boolean changed = dirty;
            dirty = false;
            return changed;
        }
    }

    private Set<String> endpoints(Service service) {
        return slices.indexed(BY_SERVICE, ObjectName.of(service).toString()).stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> endpoint.getConditions() == null
                        || !Boolean.FALSE.equals(endpoint.getConditions().getReady()))
                .map(endpoint -> endpoint.getNodeName() == null ? "" : endpoint.getNodeName())
                .collect(Collectors.toSet());
    }

    /** Stops following the cluster; what is held ends within a minute, unless the agent comes back before. */
    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            lock.notifyAll();
        }
    }
}
