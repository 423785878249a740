package org.nakhoda.controllers.loadbalancer;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.context.ControllerManagerConfig.LoadBalancerConfig;

/**
 * Writes the addresses of LoadBalancer services into their status. One worker, which remembers what it has given, so that a
 * cache that is behind leads to no address being given twice.
 */
public final class LoadBalancerController implements Reconciler<ObjectName> {
    private static final String SERVICE_NAME = "kubernetes.io/service-name";
    private static final String BALANCED = "balanced";
    private static final String PORT = "balanced-port";

    /** What a service has been given. A port that it adds later is not its own until it is reconciled again. */
    private record Assignment(List<String> addresses, Set<String> ports) {
        static Assignment inStatusOf(Service service) {
            return new Assignment(LoadBalancerAddressPlan.present(service), LoadBalancerAddressPlan.ports(service));
        }
    }

    private final Lister<Service> services;
    private final Lister<Node> nodes;
    private final Lister<EndpointSlice> slices;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final LoadBalancerAddressPlan plan;
    private final ReservedNodePorts portsInUse;
    private final Map<ObjectName, Assignment> given = new HashMap<>();

    private LoadBalancerController(
            Lister<Service> services,
            Lister<Node> nodes,
            Lister<EndpointSlice> slices,
            KubernetesClient client,
            EventRecorder events,
            LoadBalancerAddressPlan plan,
            ReservedNodePorts portsInUse) {
        this.services = services;
        this.nodes = nodes;
        this.slices = slices;
        this.client = client;
        this.events = events;
        this.plan = plan;
        this.portsInUse = portsInUse;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context, LoadBalancerConfig balancers) {
        Informer<Service> services = context.informers().of(Service.class);
        Informer<Node> nodes = context.informers().of(Node.class);
        Informer<EndpointSlice> slices = context.informers().of(EndpointSlice.class);
        services.index(
                BALANCED,
                service -> "LoadBalancer".equals(service.getSpec().getType()) ? List.of(BALANCED) : List.of());
        services.index(
                PORT,
                service -> LoadBalancerAddressPlan.isOurs(service)
                        ? List.copyOf(LoadBalancerAddressPlan.ports(service))
                        : List.of());
        Informer<Pod> pods = context.informers().of(Pod.class);
        KubernetesClient client = context.clientFor("service-controller");
        return context.runner(
                        "service-lb",
                        new LoadBalancerController(
                                services,
                                nodes,
                                slices,
                                client,
                                context.events(client, "service-controller"),
                                new LoadBalancerAddressPlan(balancers),
                                new ReservedNodePorts(services, pods)))
                .workers(1)
                .fedBy(KeySource.of(
                        services,
                        service -> Stream.concat(Stream.of(ObjectName.of(service)), waiting(service, services))))
                .fedBy(KeySource.of(services, service -> wanting(ReservedNodePorts.nodePorts(service), services)))
                .fedBy(KeySource.of(pods, pod -> wanting(ReservedNodePorts.hostPorts(pod), services)))
                .fedBy(KeySource.of(nodes, node -> balanced(services).map(ObjectName::of)))
                .fedBy(KeySource.of(slices, LoadBalancerController::service))
                .build();
    }

    private static Stream<Service> balanced(Lister<Service> services) {
        return services.indexed(BALANCED, BALANCED).stream();
    }

    private static Stream<ObjectName> wanting(List<String> ports, Lister<Service> services) {
        return ports.stream()
                .flatMap(port -> services.indexed(PORT, port).stream())
                .map(ObjectName::of);
    }

    /** Those who may get what a service lets go. */
    private static Stream<ObjectName> waiting(Service changed, Lister<Service> services) {
        return "LoadBalancer".equals(changed.getSpec().getType())
                ? balanced(services)
                        .filter(service ->
                                LoadBalancerAddressPlan.present(service).isEmpty())
                        .map(ObjectName::of)
                : Stream.empty();
    }

    private static Stream<ObjectName> service(EndpointSlice slice) {
        Map<String, String> labels = slice.getMetadata().getLabels();
        return labels == null || !labels.containsKey(SERVICE_NAME)
                ? Stream.empty()
                : Stream.of(new ObjectName(slice.getMetadata().getNamespace(), labels.get(SERVICE_NAME)));
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Service> found = services.get(key).filter(LoadBalancerAddressPlan::isOurs);
        if (found.isEmpty() || OwnerReferences.isTerminating(found.get())) {
            given.remove(key);
            return Result.done();
        }
        Service service = found.get();
        List<String> present = assignment(service).addresses();
        Set<String> withEndpoints = withEndpoints(key);
        List<String> wanted = plan.usesNodeAddresses() && portsInUse.conflictsWithNodePort(service)
                ? List.of()
                : plan.addresses(service, present, others(service), nodes.all(), withEndpoints);
        given.put(key, new Assignment(wanted, LoadBalancerAddressPlan.ports(service)));
        if (!wanted.equals(LoadBalancerAddressPlan.present(service))) {
            MergePatch.of(service)
                    .ifUnchanged()
                    .set(body -> {
                        var ingress = body.withObject("/status/loadBalancer").putArray("ingress");
                        wanted.forEach(address -> ingress.addObject().put("ip", address));
                    })
                    .send(client, "status");
            if (!wanted.isEmpty()) {
                events.normal(service, "EnsuredLoadBalancer", "Ensured load balancer at " + String.join(", ", wanted));
            }
        }
        if (wanted.isEmpty()) {
            boolean nowhere = "Local".equals(service.getSpec().getExternalTrafficPolicy()) && withEndpoints.isEmpty();
            events.warning(
                    service,
                    "SyncLoadBalancerFailed",
                    nowhere
                            ? "No node has a ready endpoint, which externalTrafficPolicy Local requires"
                            : "No address is free for these ports: another load balancer, a"
                                    + " NodePort, a pod's host port or the node itself uses them. Choose"
                                    + " other ports");
        }
        return Result.done();
    }

    private Assignment assignment(Service service) {
        Assignment known = given.get(ObjectName.of(service));
        return known != null ? known : Assignment.inStatusOf(service);
    }

    /** The ports that other load balancers and pods have, by address. */
    private Map<String, Set<String>> others(Service service) {
        Map<String, Set<String>> ports = new HashMap<>();
        Consumer<Assignment> add =
                taken -> taken.addresses().forEach(address -> ports.computeIfAbsent(address, a -> new HashSet<>())
                        .addAll(taken.ports()));
        balanced(services)
                .filter(other -> !ObjectName.of(other).equals(ObjectName.of(service)))
                .map(this::assignment)
                .forEach(add);
        portsInUse.conflictingHostPorts(service).forEach((node, hostPorts) -> nodes.get(ObjectName.clusterScoped(node))
                .map(found -> new Assignment(LoadBalancerAddressPlan.addresses(found), hostPorts))
                .ifPresent(add));
        return ports;
    }

    private Set<String> withEndpoints(ObjectName key) {
        return slices.inNamespace(key.namespace()).stream()
                .filter(slice -> service(slice).anyMatch(key::equals))
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> endpoint.getNodeName() != null)
                .filter(endpoint -> endpoint.getConditions() == null
                        || !Boolean.FALSE.equals(endpoint.getConditions().getReady()))
                .map(endpoint -> endpoint.getNodeName())
                .collect(Collectors.toSet());
    }
}
