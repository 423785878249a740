package org.nakhoda.node.network;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.nakhoda.api.settings.IpRange;
import org.nakhoda.api.settings.IpRange.Family;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.queue.Backoff;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.node.balancer.PoolAnnouncer;
import org.nakhoda.node.dns.DnsAddresses;
import org.nakhoda.node.dns.DnsServer;
import org.nakhoda.node.policy.PolicyEnforcer;
import org.nakhoda.node.proxy.ServiceProxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's part of the cluster network: bridge, CNI configuration, routes, service rules and DNS, in this order.
 *
 * <pre>
 *   WAITING (the node has no pod network yet) ──> UP (kept in line with nodes, services and endpoints) ──> CLOSED
 * </pre>
 *
 * Where another network connects the pods, only services, service rules and DNS are left to the node.
 *
 * <p>What goes wrong is logged and tried again. Closing leaves everything in place, so that pods keep their network while the
 * agent is restarted; {@link #remove} takes it all away.
 */
public final class NodeNetwork implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeNetwork.class);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(2));
    private static final int DNS_PORT = 53;

    private final Settings settings;
    private final Informers informers;
    private final ServiceProxy proxy;
    private final PoolAnnouncer announcer;
    private final ControllerRunner<String> runner;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private boolean closed;

    @GuardedBy("lock")
    private final SortedMap<String, DnsServer> dns = new TreeMap<>();

    private List<IpRange> podCidrs = List.of();
    private List<String> dnsAddresses = List.of();

    /** @param informers not started yet: this asks for nodes, services, endpoint slices and namespaces */
    public NodeNetwork(Settings settings, Informers informers, Executor executor) {
        this.settings = settings;
        this.informers = informers;
        this.runner = ControllerRunner.<String>named(
                        "node-network",
                        node -> {
                            update();
                            return Result.done();
                        },
                        executor)
                .queue(() -> new WorkQueue<>(RETRY))
                .build();
        this.proxy = new ServiceProxy(settings, informers, executor);
        this.announcer = new PoolAnnouncer(settings, informers);
        informers.of(Node.class).onChange(change -> nodesChanged());
        informers.of(Service.class).onChange(change -> {
            namesChanged();
            if (DnsAddresses.dependOn(change.latest())) {
                nodesChanged();
            }
        });
        informers.of(EndpointSlice.class).onChange(change -> namesChanged());
        informers.of(Namespace.class).onChange(change -> namesChanged());
    }

    private Collection<Service> services() {
        return informers.of(Service.class).all();
    }

    private Collection<EndpointSlice> slices() {
        return informers.of(EndpointSlice.class).all();
    }

    /** To be called once the informers are synced: rules made of half a cluster would refuse the other half. */
    public void start() {
        runner.start();
        nodesChanged();
        proxy.start();
        announcer.start();
    }

    private void namesChanged() {
        synchronized (lock) {
            dns.values().forEach(DnsServer::changed);
        }
    }

    private void nodesChanged() {
        runner.add(settings.nodeName());
    }

    private void update() throws IOException {
        if (!settings.ownNetwork()) {
            serveOtherNetwork();
            return;
        }
        List<IpRange> given = informers
                .of(Node.class)
                .get(new ObjectName("", settings.nodeName()))
                .map(PodRanges::of)
                .orElse(List.of());
        if (given.isEmpty()) {
            return;
        }
        List<String> wanted = DnsAddresses.of(settings.dnsServiceAddress(), informers.of(Service.class)).stream()
                .filter(address -> given.stream().anyMatch(range -> range.family() == Family.of(address)))
                .toList();
        if (!given.equals(podCidrs) || !wanted.equals(dnsAddresses)) {
            setUp(given, wanted);
            podCidrs = given;
            dnsAddresses = wanted;
        }
        Uplink uplink = Uplink.of(settings.nodeAddresses());
        SortedMap<String, PeerRoute> peers =
                PeerRoute.toAll(informers.of(Node.class).all(), settings.nodeName(), podCidrs, uplink);
        boolean wrapped = peers.values().stream().anyMatch(peer -> !peer.sameLink());
        CniConfiguration.write(
                settings.dataDir().resolve("cni/net.d"),
                podCidrs,
                settings.dataDir().resolve("cni/addresses"),
                uplink.mtu() - (wrapped ? NodeRoutes.VXLAN_OVERHEAD : 0));
        NodeRoutes.update(peers, uplink, podCidrs);
    }

    private void serveOtherNetwork() throws IOException {
        List<String> wanted = DnsAddresses.of(settings.dnsServiceAddress(), informers.of(Service.class));
        if (!wanted.equals(dnsAddresses)) {
            new ServiceLink(settings.serviceCidrs(), wanted).ensure(settings.nodeAddresses());
            answerAt(wanted);
            dnsAddresses = wanted;
            LOG.info("Another network connects the pods; DNS answers at {}", wanted);
        }
    }

    private void setUp(List<IpRange> ranges, List<String> answering) throws IOException {
        new Bridge(settings.clusterCidrs(), settings.serviceCidrs(), answering).ensure(ranges);
        answerAt(answering);
        LOG.info("Pods of this node get addresses of {}; DNS answers at {}", ranges, answering);
        if (ranges.size() < settings.clusterCidrs().size()) {
            LOG.warn("Pods of this node have no IPv6 addresses, for it is older than the cluster's IPv6 network: drain"
                    + " it, delete its Node object, and start it again");
        }
    }

    private void answerAt(List<String> answering) throws IOException {
        synchronized (lock) {
            for (String former : List.copyOf(dns.keySet())) {
                if (!answering.contains(former)) {
                    dns.remove(former).close();
                }
            }
            for (String address : answering) {
                if (!dns.containsKey(address) && !closed) {
                    dns.put(address, startDns(address));
                }
            }
        }
    }

    private DnsServer startDns(String address) throws IOException {
        return DnsServer.start(
                InetAddress.getByName(address),
                DNS_PORT,
                new DnsServer.Source(
                        settings.clusterDomain(),
                        settings.clusterCidrs(),
                        this::services,
                        this::slices,
                        () -> informers.of(Namespace.class).all().stream()
                                .map(namespace -> namespace.getMetadata().getName())
                                .toList()),
                Path.of("/etc/resolv.conf"));
    }

    @Override
    public void close() throws IOException {
        runner.stop();
        proxy.close();
        announcer.close();
        synchronized (lock) {
            closed = true;

            for (DnsServer server : dns.values()) {
                server.close();
            }
        }
    }

    /** Takes away what a node's network consists of; for a node that is shut down. */
    public static void remove(Settings settings) throws IOException {
        ServiceProxy.removeRules();
        PolicyEnforcer.removeRules();
        NodeRoutes.remove(settings.clusterCidrs());
        Bridge.remove(settings.clusterCidrs());
    }
}
