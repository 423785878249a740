package org.nakhoda.controllers.endpoint;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.networking.KubeDnsEndpointSlice;
import org.nakhoda.api.validation.AddressValidation;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.NodeAgents;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.config.settings.DnsSettings;
import org.nakhoda.controllers.context.ControllerContext;

/** Keeps the endpoints of the {@link KubeDnsEndpointSlice} usable for every node's service proxy. It never creates the slice. */
public final class DnsEndpointsController implements Reconciler<ObjectName> {
    private static final ObjectName SERVICE = new ObjectName("kube-system", "kube-dns");
    private static final ObjectName SLICE = new ObjectName(SERVICE.namespace(), KubeDnsEndpointSlice.NAME);
    private static final String BY_DNS_ROLE = "dnsRole";
    private static final String CLIENT = "client";
    private static final String SERVER = "server";
    private static final int MAX_SERVERS = 10;

    private final Informer<Node> nodes;
    private final Lister<Service> services;
    private final Lister<EndpointSlice> slices;
    private final KubernetesClient client;

    private DnsEndpointsController(
            Informer<Node> nodes, Lister<Service> services, Lister<EndpointSlice> slices, KubernetesClient client) {
        this.nodes = nodes;
        this.services = services;
        this.slices = slices;
        this.client = client;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Node> nodes = context.informers().of(Node.class);
        Informer<Service> services = context.informers().of(Service.class);
        Informer<EndpointSlice> slices = context.informers().of(EndpointSlice.class);
        nodes.index(BY_DNS_ROLE, DnsEndpointsController::roles);
        return context.runner(
                        "dns-endpoints",
                        new DnsEndpointsController(
                                nodes, services, slices, context.clientFor("endpointslice-controller")))
                .fedInBatchesBy(KeySource.of(nodes, node -> Stream.of(SLICE)))
                .fedBy(KeySource.of(
                        slices, slice -> Stream.of(ObjectName.of(slice)).filter(SLICE::equals)))
                .fedBy(KeySource.lookedUp(services))
                .build();
    }

    private static List<String> roles(Node node) {
        if (NodeAgents.runsStockKubelet(node)) {
            return List.of(CLIENT);
        }
        return Readiness.isNodeReady(node) && address(node).isPresent() ? List.of(SERVER) : List.of();
    }

    private static Optional<String> address(Node node) {
        return node.getStatus().getAddresses().stream()
                .filter(address -> "InternalIP".equals(address.getType()))
                .flatMap(address -> IpAddress.tryParse(address.getAddress()).stream())
                .filter(address -> address.isIpv4() && address.isGlobalUnicast())
                .map(IpAddress::toString)
                .findFirst();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<EndpointSlice> present = slices.get(SLICE);
        Optional<Service> service = services.get(SERVICE);
        if (present.isEmpty() || service.isEmpty()) {
            return Result.done();
        }
        List<String> servers = nodes.count(BY_DNS_ROLE, CLIENT) == 0 ? List.of() : servers(present.get());
        List<String> addresses = servers.isEmpty()
                ? service.get().getSpec().getClusterIPs().stream()
                        .filter(AddressValidation::isIpv4)
                        .toList()
                : servers;
        int port = servers.isEmpty() ? DnsSettings.PORT : KubeDnsEndpointSlice.REMOTE_PORT;
        EndpointSlice wanted = new EndpointSliceBuilder(present.get())
                .withEndpoints(addresses.stream()
                        .map(address -> new EndpointBuilder()
                                .withAddresses(address)
                                .withNewConditions()
                                .withReady(true)
                                .endConditions()
                                .build())
                        .toList())
                .withPorts(new EndpointPort(null, "dns", port, "UDP"), new EndpointPort(null, "dns-tcp", port, "TCP"))
                .build();
        if (!wanted.equals(present.get())) {
            client.resource(wanted).update();
        }
        return Result.done();
    }

    /** Nodes that serve already go on doing so. */
    private List<String> servers(EndpointSlice present) {
        Set<String> serving = present.getEndpoints().stream()
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .collect(Collectors.toSet());
        return nodes.indexed(BY_DNS_ROLE, SERVER).stream()
                .flatMap(node -> address(node).stream())
                .distinct()
                .sorted(Comparator.comparing(address -> !serving.contains(address)))
                .limit(MAX_SERVERS)
                .sorted()
                .toList();
    }
}
