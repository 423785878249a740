package org.nakhoda.controllers.endpoint;

import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointSubset;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nakhoda.api.builtin.NetworkExcerpts;
import org.nakhoda.api.validation.AddressValidation;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Shows the Endpoints that somebody wrote for a Service without a selector as EndpointSlices, which is what service proxies
 * read. The slices belong to the Endpoints and go with it.
 */
public final class EndpointSliceMirroringController implements Reconciler<ObjectName> {
    static final String MANAGER = "endpointslicemirroring-controller.k8s.io";

    private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";
    private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";
    private static final int MOST_ADDRESSES = 1000;
    private static final Set<String> OWN_ANNOTATIONS =
            Set.of(NetworkExcerpts.TRIGGER_TIME, "kubectl.kubernetes.io/last-applied-configuration");

    private final Lister<Endpoints> endpoints;
    private final Lister<Service> services;
    private final EndpointSliceWriter writer;
    private final EventRecorder events;

    private EndpointSliceMirroringController(
            Lister<Endpoints> endpoints, Lister<Service> services, EndpointSliceWriter writer, EventRecorder events) {
        this.endpoints = endpoints;
        this.services = services;
        this.writer = writer;
        this.events = events;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Endpoints> endpoints = context.informers().of(Endpoints.class);
        Informer<Service> services = context.informers().of(Service.class);
        Informer<EndpointSlice> slices = context.informers().of(EndpointSlice.class);
        KubernetesClient client = context.clientFor("endpointslicemirroring-controller");
        EndpointSliceWriter writer = new EndpointSliceWriter(slices, client, MANAGER, context.clock());
        return context.runner(
                        "endpointslicemirroring",
                        new EndpointSliceMirroringController(
                                endpoints,
                                services,
                                writer,
                                context.events(client, "endpoint-slice-mirroring-controller")))
                .fedBy(KeySource.of(endpoints))
                .fedBy(KeySource.of(services))
                .fedBy(KeySource.of(slices, slice -> writer.service(slice).stream()))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Endpoints> found = endpoints.get(key);
        if (found.isEmpty()) {
            writer.forget(key);
            return Result.done();
        }
        Endpoints source = found.get();
        if (OwnerReferences.isTerminating(source) || !writer.settled(key)) {
            return Result.done();
        }
        List<EndpointSlice> surplus =
                new ArrayList<>(writer.of(key, source.getMetadata().getUid()));
        if (isMirrored(source, services.get(key))) {
            tellOfSurplus(source);
            for (String family : List.of("IPv4", "IPv6")) {
                Map<List<EndpointPort>, List<Endpoint>> wanted = endpoints(source, family.equals("IPv6"));
                if (!wanted.isEmpty()) {
                    List<EndpointSlice> present = surplus.stream()
                            .filter(slice -> family.equals(slice.getAddressType()))
                            .toList();
                    surplus.removeAll(present);
                    writer.carryOut(
                            key,
                            EndpointSlicePlan.of(present, wanted, labels(source), ports -> fresh(source, family))
                                    .annotated(present, annotations(source)));
                }
            }
        }
        writer.delete(surplus);
        writer.delete(writer.strays(key, source));
        return Result.done();
    }

    private void tellOfSurplus(Endpoints source) {
        int surplus = source.getSubsets().stream()
                .mapToInt(subset -> Math.max(
                        0,
                        subset.getAddresses().size()
                                + subset.getNotReadyAddresses().size()
                                - MOST_ADDRESSES))
                .sum();
        if (surplus > 0) {
            events.warning(
                    source,
                    "TooManyAddressesToMirror",
                    "EndpointSlices mirror at most " + MOST_ADDRESSES + " addresses per subset; " + surplus
                            + " were skipped");
        }
    }

    private static boolean isMirrored(Endpoints source, Optional<Service> service) {
        Map<String, String> labels = source.getMetadata().getLabels();
        Map<String, String> annotations = source.getMetadata().getAnnotations();
        boolean skipped = labels != null && "true".equals(labels.get(SKIP))
                || annotations != null && annotations.containsKey(LEADER);
        return !skipped
                && service.filter(it -> it.getSpec().getSelector() == null
                                || it.getSpec().getSelector().isEmpty())
                        .isPresent();
    }

    private static Map<String, String> labels(Endpoints source) {
        Map<String, String> labels = new TreeMap<>();
        if (source.getMetadata().getLabels() != null) {
            labels.putAll(source.getMetadata().getLabels());
        }
        labels.put(EndpointSliceWriter.SERVICE_NAME, source.getMetadata().getName());
        labels.put(EndpointSliceWriter.MANAGED_BY, MANAGER);
        return labels;
    }

    /** All but what tells of the Endpoints' own last change. */
    private static Map<String, String> annotations(Endpoints source) {
        Map<String, String> annotations = new TreeMap<>();
        if (source.getMetadata().getAnnotations() != null) {
            annotations.putAll(source.getMetadata().getAnnotations());
        }
        annotations.keySet().removeAll(OWN_ANNOTATIONS);
        return annotations;
    }

    private static EndpointSlice fresh(Endpoints source, String family) {
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(source.getMetadata().getNamespace())
                .withGenerateName(source.getMetadata().getName() + "-")
                .withOwnerReferences(OwnerReferences.controllerReference(source))
                .endMetadata()
                .withAddressType(family)
                .build();
    }

    static Map<List<EndpointPort>, List<Endpoint>> endpoints(Endpoints source, boolean ipv6) {
        Map<List<EndpointPort>, List<Endpoint>> groups = new LinkedHashMap<>();
        for (EndpointSubset subset : source.getSubsets()) {
            List<Endpoint> mirrored = Stream.concat(
                            subset.getAddresses().stream().map(address -> mirrored(address, true)),
                            subset.getNotReadyAddresses().stream().map(address -> mirrored(address, false)))
                    .limit(MOST_ADDRESSES)
                    .filter(endpoint -> endpoint.getAddresses().get(0).contains(":") == ipv6)
                    .toList();
            if (!mirrored.isEmpty()) {
                groups.computeIfAbsent(ports(subset), ports -> new ArrayList<>())
                        .addAll(mirrored);
            }
        }
        return groups;
    }

    private static Endpoint mirrored(EndpointAddress address, boolean ready) {
        return new EndpointBuilder()
                .withAddresses(AddressValidation.canonical(address.getIp()))
                .withNewConditions()
                .withReady(ready)
                .endConditions()
                .withHostname(address.getHostname())
                .withNodeName(address.getNodeName())
                .withTargetRef(address.getTargetRef())
                .build();
    }

    private static List<EndpointPort> ports(EndpointSubset subset) {
        return EndpointSlicePlan.sorted(subset.getPorts().stream()
                .map(port -> new EndpointPortBuilder()
                        .withName(Objects.requireNonNullElse(port.getName(), ""))
                        .withPort(port.getPort())
                        .withProtocol(ServicePods.protocol(port.getProtocol()))
                        .withAppProtocol(port.getAppProtocol())
                        .build())
                .toList());
    }
}
