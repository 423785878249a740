package org.nakhoda.apiserver.bootstrap;

import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.config.settings.Settings;
import tools.jackson.databind.node.ObjectNode;

/**
 * The headless Services by which Prometheus finds the scheduler's and the controllers' metrics on every master. Their labels and port
 * name are those that kube-prometheus selects.
 */
final class ComponentMetricsServices {
    private static final String NAMESPACE = "kube-system";
    private static final String PORT_NAME = "https-metrics";

    private ComponentMetricsServices() {}

    static List<ObjectNode> services(Settings settings) {
        return served(settings)
                .map(component -> {
                    ObjectNode service = object("Service", component);
                    service.putObject("spec")
                            .put("clusterIP", "None")
                            .putArray("ports")
                            .add(port(component, settings));
                    return service;
                })
                .toList();
    }

    /** The mirroring controller derives the EndpointSlices. Loopback addresses are not valid in Endpoints. */
    static List<ObjectNode> endpoints(Settings settings, SortedSet<ApiAddress> masters) {
        List<String> addresses = masters.stream()
                .filter(master -> !master.loopback())
                .map(ApiAddress::ip)
                .distinct()
                .toList();
        return served(settings)
                .filter(component -> !addresses.isEmpty())
                .map(component -> {
                    ObjectNode endpoints = object("Endpoints", component);
                    ObjectNode subset = endpoints.putArray("subsets").addObject();
                    addresses.forEach(address ->
                            subset.withArrayProperty("addresses").addObject().put("ip", address));
                    subset.putArray("ports").add(port(component, settings));
                    return endpoints;
                })
                .toList();
    }

    private static Stream<ControlPlaneComponentType> served(Settings settings) {
        return Stream.of(ControlPlaneComponentType.values()).filter(component -> component.metricsPort(settings) != 0);
    }

    private static ObjectNode object(String kind, ControlPlaneComponentType component) {
        ObjectNode object = DefaultObjects.object("v1", kind, NAMESPACE, component.component() + "-metrics");
        DefaultObjects.labels(object).put("app.kubernetes.io/name", component.component());
        return object;
    }

    private static ObjectNode port(ControlPlaneComponentType component, Settings settings) {
        return Json.object()
                .put("name", PORT_NAME)
                .put("port", component.metricsPort(settings))
                .put("protocol", "TCP");
    }
}
