package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.nakhoda.client.meta.Selectors;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.controllers.scale.ScaleClient;
import tools.jackson.databind.JsonNode;

/** Reads metrics from the APIs that a cluster may have for them. */
final class MetricsClient {
    /** @param name for people */
    private record Api(String root, String name) {}

    private static final Api RESOURCE = new Api("/apis/metrics.k8s.io/v1beta1", "resource metrics API");
    private static final Api CUSTOM = new Api("/apis/custom.metrics.k8s.io/v1beta2", "custom metrics API");
    private static final Api EXTERNAL = new Api("/apis/external.metrics.k8s.io/v1beta1", "external metrics API");

    private final UntypedObjectClient objects;
    private final ScaleClient scales;

    /** @param scales knows how kinds stand in URLs */
    MetricsClient(KubernetesClient client, ScaleClient scales) {
        this.objects = new UntypedObjectClient(client);
        this.scales = scales;
    }

    /**
     * @param pods the selector of the workload's pods
     * @throws MetricUnavailableException if nothing can be read, for whatever reason
     */
    MetricReading read(MetricSpec spec, String namespace, String pods) throws MetricUnavailableException {
        try {
            return switch (spec.getType()) {
                case "Resource" -> resource(namespace, pods, spec.getResource().getName(), "");
                case "ContainerResource" ->
                    resource(
                            namespace,
                            pods,
                            spec.getContainerResource().getName(),
                            spec.getContainerResource().getContainer());
                case "Pods" -> pods(namespace, pods, spec.getPods().getMetric());
                case "Object" ->
                    object(
                            namespace,
                            spec.getObject().getDescribedObject(),
                            spec.getObject().getMetric());
                case "External" -> external(namespace, spec.getExternal().getMetric());
                default -> throw new MetricUnavailableException("unknown metric source type " + spec.getType());
            };
        } catch (IllegalArgumentException e) {
            throw new MetricUnavailableException("failed to parse the metric's selector or value: " + e.getMessage());
        } catch (KubernetesClientException e) {
            throw new MetricUnavailableException(MetricFailureReason.unread(spec, namespace) + e.getMessage());
        }
    }

    private MetricReading resource(String namespace, String pods, String resource, String container) {
        JsonNode list = get(RESOURCE, "/namespaces/" + namespace + "/pods" + query(Map.of("labelSelector", pods)));
        return MetricReading.ofPods(MetricListParser.ofResource(list, resource, container));
    }

    private MetricReading pods(String namespace, String pods, MetricIdentifier metric) {
        JsonNode list = get(
                CUSTOM,
                "/namespaces/" + namespace + "/pods/*/" + ObjectPath.segment(metric.getName())
                        + query(Map.of("labelSelector", pods, "metricLabelSelector", text(metric.getSelector()))));
        return MetricReading.ofPods(MetricListParser.ofMetric(list));
    }

    private MetricReading object(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
            throws MetricUnavailableException {
        JsonNode list = get(
                CUSTOM,
                "/namespaces/" + namespace + "/" + path(object) + "/" + ObjectPath.segment(metric.getName())
                        + query(Map.of("metricLabelSelector", text(metric.getSelector()))));
        if (list.path("items").size() != 1) {
            throw new MetricUnavailableException("expected one value of " + metric.getName() + ", but got "
                    + list.path("items").size());
        }
        return MetricReading.ofTotal(sum(list));
    }

    /** Where an object stands in the API of custom metrics. A namespace is always the autoscaler's own. */
    private String path(CrossVersionObjectReference object) throws MetricUnavailableException {
        String named = object.getApiVersion();
        String version = named == null || named.isEmpty() ? "v1" : named;
        if (version.equals("v1") && object.getKind().equals("Namespace")) {
            return "metrics";
        }
        String plural = scales.plural(version, object.getKind())
                .orElseThrow(() ->
                        new MetricUnavailableException("the cluster has no " + object.getKind() + " in " + version));
        int slash = version.indexOf('/');
        return plural + (slash < 0 ? "" : "." + version.substring(0, slash)) + "/"
                + ObjectPath.segment(object.getName());
    }

    private MetricReading external(String namespace, MetricIdentifier metric) {
        JsonNode list = get(
                EXTERNAL,
                "/namespaces/" + namespace + "/" + ObjectPath.segment(metric.getName())
                        + query(Map.of("labelSelector", text(metric.getSelector()))));
        return MetricReading.ofTotal(sum(list));
    }

    /** As much as a long can hold at most. */
    private static long sum(JsonNode list) {
        long sum = 0;
        for (JsonNode item : list.path("items")) {
            long value = MilliValue.parse(item.path("value").asString(""));
            sum = value > 0 && sum > Long.MAX_VALUE - value ? Long.MAX_VALUE : sum + value;
        }
        return sum;
    }

    /** @return a list that is not empty */
    private JsonNode get(Api api, String path) {
        JsonNode list;
        try {
            list = objects.get(api.root + path)
                    .orElseThrow(
                            () -> new KubernetesClientException("the server could not find the requested resource"));
        } catch (KubernetesClientException e) {
            String why = e.getCode() == HttpURLConnection.HTTP_UNAVAILABLE
                    ? "the server is currently unable to handle the request"
                    : e.getMessage();
            throw new KubernetesClientException("unable to fetch metrics from " + api.name + ": " + why, e);
        }
        if (list.path("items").isEmpty()) {
            throw new KubernetesClientException("no metrics returned from " + api.name);
        }
        return list;
    }

    private static String text(LabelSelector selector) {
        return Selectors.of(selector).toString();
    }

    private static String query(Map<String, String> parameters) {
        StringBuilder query = new StringBuilder();
        parameters.forEach((name, value) -> {
            if (!value.isEmpty()) {
                query.append(query.isEmpty() ? '?' : '&')
                        .append(name)
                        .append('=')
                        .append(encoded(value));
            }
        });
        return query.toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
