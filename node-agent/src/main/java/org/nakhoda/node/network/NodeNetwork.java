package org.nakhoda.node.network;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.datadir.DnsFiles;
import org.nakhoda.node.balancer.LoadBalancerAnnouncer;
import org.nakhoda.node.dns.DnsListenAddresses;
import org.nakhoda.node.dns.RemoteClients;
import org.nakhoda.node.dns.ZonePublisher;
import org.nakhoda.node.dns.ZoneSource;
import org.nakhoda.node.event.ObjectWarnings;
import org.nakhoda.node.firewall.IptablesForwardRules;
import org.nakhoda.node.firewall.NftTableFingerprint;
import org.nakhoda.node.peers.NodeSummaries;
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
 * <p>What goes wrong is logged and tried again, and what other programs change is restored. Closing leaves everything in place, so that pods keep their network while the
 * agent is restarted; {@link #remove} takes it all away.
 */
public final class NodeNetwork implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeNetwork.class);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), NftTableFingerprint.CHECK_INTERVAL);

    /** For what {@link KernelNetworkState} does not show: the CNI configuration, and a route that could not be set. */
    private static final Duration FULL_SETUP_INTERVAL = Duration.ofMinutes(1);

    private final Settings settings;
    private final Informers informers;
    private final NodeSummaries nodes = new NodeSummaries();
    private final ServiceProxy proxy;
    private final LoadBalancerAnnouncer announcer;
    private final ObjectWarnings nodeWarnings;
    private final NetworkRepair repair = new NetworkRepair();
    private final ControllerRunner<String> runner;
    private final ZonePublisher dns;
    private final DnsFiles dnsFiles;

    private final AtomicBoolean remoteDnsClientsChanged = new AtomicBoolean();

    /** What the kernel's network is to be; null until the node has a pod network. */
    private Plan plan;

    private long setUpAt;

    private final AtomicBoolean clusterChanged = new AtomicBoolean();

    /** @param podCidrs and {@code peers}: none where another network connects the pods */
    private record Plan(
            List<IpRange> podCidrs,
            List<IpAddress> dnsAddresses,
            UplinkInterface uplink,
            SortedMap<IpPrefix, PeerRoute> peers) {}

    /** @param informers not started yet: this asks for nodes, services, endpoint slices and namespaces */
    public NodeNetwork(Settings settings, Informers informers, EventRecorder events, Executor executor) {
        this.nodeWarnings = new ObjectWarnings(events, "InvalidNodeNetwork");
        this.settings = settings;
        this.informers = informers;
        this.runner = ControllerRunner.<String>named(
                        "node-network",
                        node -> {
                            update();
                            return Result.after(NftTableFingerprint.CHECK_INTERVAL);
                        },
                        executor)
                .queue(() -> new WorkQueue<>(RETRY))
                .build();
        this.proxy = new ServiceProxy(settings, informers, nodes, events, executor);
        this.dnsFiles = DnsFiles.of(new DataDirectoryLayout(settings.dataDir()));
        this.dns = new ZonePublisher(
                ZoneSource.of(settings.clusterDomain(), informers),
                dnsFiles.zone(),
                new ObjectWarnings(events, "InvalidDNSRecords")::setAll);
        this.announcer = new LoadBalancerAnnouncer(settings, informers, nodes);
        nodes.onChange(change -> nodesChanged());
        informers.of(Node.class).onChange(nodes::update);
        informers.of(EndpointSlice.class).onChange(change -> {
            if (RemoteClients.dependOn(change.latest())) {
                nodesChanged();
            }
        });
        informers.of(Service.class).onChange(change -> {
            if (DnsListenAddresses.dependOn(change.latest())) {
                nodesChanged();
            }
        });
    }

    /** See {@link ServiceProxy#keepSavedRules}. */
    public void keepSavedRules() {
        proxy.keepSavedRules();
    }

    /** To be called once the informers are synced: rules made of half a cluster would refuse the other half. */
    public void start() {
        runner.start();
        nodesChanged();
        proxy.start();
        announcer.start();
    }

    /** The service proxy's. */
    public MetricRegistry metrics() {
        return proxy.metrics();
    }

    private void nodesChanged() {
        clusterChanged.set(true);
        remoteDnsClientsChanged.set(true);
        runner.add(settings.nodeName());
    }

    private void update() throws IOException {
        UplinkInterface uplink = UplinkInterface.of(settings.nodeAddresses());
        if (clusterChanged.getAndSet(false) || plan != null && !uplink.equals(plan.uplink())) {
            plan(uplink).filter(next -> !next.equals(plan)).ifPresent(this::follow);
        }
        if (System.nanoTime() - setUpAt > FULL_SETUP_INTERVAL.toNanos()) {
            repair.invalidate();
        }
        if (plan != null) {
            repair.run(plan.podCidrs(), this::setUp);
        }
        if (plan != null && remoteDnsClientsChanged.getAndSet(false)) {
            try {
                RemoteClients.write(dnsFiles, RemoteClients.of(settings, informers.of(EndpointSlice.class), nodes));
            } catch (IOException e) {
                remoteDnsClientsChanged.set(true);
                throw e;
            }
        }
    }

    private Optional<Plan> plan(UplinkInterface uplink) {
        List<IpAddress> addresses = DnsListenAddresses.of(settings.dnsServiceAddress(), informers.of(Service.class));
        if (!settings.ownNetwork()) {
            return Optional.of(new Plan(List.of(), addresses, uplink, new TreeMap<>()));
        }
        List<IpRange> given = nodes.get(settings.nodeName()).map(PodCidrs::of).orElse(List.of());
        if (given.isEmpty()) {
            return Optional.empty();
        }
        List<ObjectWarnings.Warning> rejected = new ArrayList<>();
        SortedMap<IpPrefix, PeerRoute> peers = PeerRoute.toAll(
                nodes.all(), settings.nodeName(), given, settings.clusterCidrs(), uplink, rejected::add);
        nodeWarnings.setAll(rejected);
        return Optional.of(new Plan(
                given,
                addresses.stream()
                        .filter(address -> given.stream().anyMatch(range -> range.family() == Family.of(address)))
                        .toList(),
                uplink,
                peers));
    }

    private void follow(Plan next) {
        if (plan == null
                || !plan.podCidrs().equals(next.podCidrs())
                || !plan.dnsAddresses().equals(next.dnsAddresses())) {
            if (!settings.ownNetwork()) {
                LOG.info("Pod networking is provided by another CNI plugin; cluster DNS is at {}", next.dnsAddresses());
            } else {
                LOG.info("Pod CIDRs of this node are {}; cluster DNS is at {}", next.podCidrs(), next.dnsAddresses());
                if (next.podCidrs().size() < settings.clusterCidrs().size()) {
                    LOG.warn("Pods on this node get no IPv6 addresses, because the node was registered"
                            + " before the cluster had an IPv6 network: drain it, delete its Node object,"
                            + " and restart it");
                }
            }
        }
        plan = next;
        repair.invalidate();
    }

    private Set<String> setUp() throws IOException {
        setUpAt = System.nanoTime();
        if (!settings.ownNetwork()) {
            Set<String> options = new ServiceOnlyNetworkSetup(settings.serviceCidrs(), plan.dnsAddresses())
                    .ensure(settings.nodeAddresses());
            dns.serveAt(plan.dnsAddresses());
            return options;
        }
        Set<String> options = new NodeAddressDevice(
                        settings.clusterCidrs(), settings.serviceCidrs(), plan.dnsAddresses())
                .ensure(plan.podCidrs());
        dns.serveAt(plan.dnsAddresses());
        boolean wrapped = plan.peers().values().stream().anyMatch(peer -> !peer.sameLink());
        CniConfiguration.write(
                settings.dataDir().resolve("cni/net.d"),
                plan.podCidrs(),
                settings.dataDir().resolve("cni/addresses"),
                plan.uplink().mtu() - (wrapped ? NodeRoutes.VXLAN_OVERHEAD : 0));
        IptablesForwardRules.HOST.ensure(settings.clusterCidrs());
        NodeRoutes.update(plan.peers(), plan.uplink(), plan.podCidrs());
        return options;
    }

    @Override
    public void close() throws IOException {
        runner.stop();
        proxy.close();
        announcer.close();
        dns.close();
    }

    /** Takes away what a node's network consists of; for a node that is shut down. */
    public static void remove(Settings settings) throws IOException {
        ServiceProxy.removeRules();
        PolicyEnforcer.removeRules();
        NodeRoutes.remove(settings.clusterCidrs());
        NodeAddressDevice.remove(settings.clusterCidrs());
        IptablesForwardRules.HOST.remove(settings.clusterCidrs());
    }
}
