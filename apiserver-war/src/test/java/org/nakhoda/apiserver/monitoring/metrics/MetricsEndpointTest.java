package org.nakhoda.apiserver.monitoring.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.PrometheusProtobufWriter;
import io.prometheus.metrics.expositionformats.generated.Metrics;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import tools.jackson.databind.JsonNode;

class MetricsEndpointTest {
    private final TestClient admin = SharedApiServer.admin();

    /** The sum of the series of a metric that have all these labels. */
    private double sum(String name, String... labels) {
        return admin.get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .filter(line -> Stream.of(labels).allMatch(line::contains))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Test
    void requests_have_the_label_values_that_alert_rules_select() {
        String templates = "/api/v1/namespaces/" + SharedApiServer.namespace() + "/podtemplates";
        String template =
                "{apiVersion: v1, kind: PodTemplate, metadata: {name: a}, template: {spec: {containers: [{name: a, image: a}]}}}";
        admin.post(templates + "?dryRun=All", template).expect(201);
        admin.post(templates, template).expect(201);
        admin.send(
                        "PATCH",
                        templates + "/a?fieldManager=test&force=true",
                        Map.of("content-type", "application/apply-patch+yaml"),
                        template.getBytes(UTF_8))
                .expect(200);
        admin.get(templates).expect(200);
        admin.delete(templates).expect(200);

        String resource = "resource=\"podtemplates\"";
        assertThat(List.of(
                        sum(
                                "apiserver_request_total",
                                resource,
                                "verb=\"POST\"",
                                "scope=\"resource\"",
                                "code=\"201\"",
                                "dry_run=\"\"",
                                "component=\"apiserver\""),
                        sum("apiserver_request_total", resource, "verb=\"POST\"", "dry_run=\"All\""),
                        sum("apiserver_request_total", resource, "verb=\"APPLY\""),
                        sum("apiserver_request_total", resource, "verb=\"DELETE\"", "scope=\"namespace\""),
                        sum("apiserver_request_duration_seconds_bucket", resource, "verb=\"LIST\"", "le=\"60\""),
                        sum("apiserver_request_sli_duration_seconds_bucket", resource, "verb=\"LIST\"", "le=\"30\""),
                        sum(
                                "apiserver_admission_step_admission_duration_seconds_count",
                                "type=\"admit\"",
                                "operation=\"CREATE\""),
                        sum("apiserver_response_sizes_count", resource, "verb=\"LIST\""),
                        sum(
                                "apiserver_admission_controller_admission_duration_seconds_count",
                                "name=\"NamespaceLifecycle\"")))
                .allMatch(count -> count >= 1);
        assertThat(sum("apiserver_request_total", "verb=\"CREATE\"")).isZero();
    }

    @Test
    void it_has_the_metrics_of_the_process_and_of_its_own_controllers() {
        assertThat(admin.get("/metrics").text())
                .contains("jvm_memory_used_bytes", "apiserver_current_inflight_requests{request_kind=\"mutating\"}")
                .doesNotContain("go_goroutines");
        assertThat(sum("kubernetes_build_info", "git_version=\"v1.37.")).isEqualTo(1);
        assertThat(List.of(
                        sum("process_cpu_seconds_total"),
                        sum("process_resident_memory_bytes"),
                        sum("rest_client_requests_total", "code=\"201\""),
                        sum("workqueue_adds_total"),
                        sum("nakhoda_certificate_expiration_timestamp_seconds", "file=\"ca.crt\"")))
                .allMatch(value -> value > 0);
    }

    @Test
    void a_deprecated_api_is_reported_once_it_is_used() {
        admin.get("/api/v1/endpoints").expect(200);
        admin.get("/api/v1/services").expect(200);

        assertThat(sum("apiserver_requested_deprecated_apis", "resource=\"endpoints\"", "subresource=\"\""))
                .isEqualTo(1);
        assertThat(sum("apiserver_requested_deprecated_apis", "resource=\"services\""))
                .isZero();
    }

    @Test
    void an_outage_of_an_api_service_is_counted_once() throws Exception {
        String services = "/apis/apiregistration.k8s.io/v1/apiservices";
        String name = "name=\"v1.outage.example.com\"";
        admin.post(services, """
                {metadata: {name: v1.outage.example.com}, spec: {group: outage.example.com, version: v1, groupPriorityMinimum: 100,
                 versionPriority: 1, insecureSkipTLSVerify: true, service: {namespace: default, name: missing}}}""").expect(201);
        try {
            TestControllerManager.eventually(
                    "the service is unavailable", () -> sum("aggregator_unavailable_apiservice", name) == 1);
            assertThat(sum("aggregator_unavailable_apiservice_total", name, "reason=\"ServiceNotFound\""))
                    .isEqualTo(1);
        } finally {
            admin.delete(services + "/v1.outage.example.com").expect(200);
        }
        assertThat(sum("aggregator_unavailable_apiservice", name)).isZero();
    }

    @Test
    void protobuf_has_native_histograms_beside_the_classic_buckets() throws IOException {
        admin.get("/api/v1/services").expect(200);
        InputStream body = new ByteArrayInputStream(
                admin.get("/metrics", PrometheusProtobufWriter.CONTENT_TYPE).bytes());
        Map<String, Metrics.MetricFamily> families = new HashMap<>();
        while (body.available() > 0) {
            Metrics.MetricFamily family = Metrics.MetricFamily.parseDelimitedFrom(body);
            families.put(family.getName(), family);
        }

        assertThat(families).containsKey("jvm_memory_used_bytes");
        Metrics.Histogram durations =
                families.get("apiserver_request_duration_seconds").getMetric(0).getHistogram();
        assertThat(durations.getSchema()).isEqualTo(3);
        assertThat(durations.getPositiveSpanList()).isNotEmpty();
        assertThat(durations.getBucketList()).isNotEmpty();
    }

    @Test
    void statusz_and_flagz_are_text_unless_their_kind_is_requested() {
        assertThat(admin.get("/statusz").text())
                .startsWith("kube-apiserver statusz")
                .contains("Binary version: v1.37.");
        assertThat(admin.get("/flagz?component=kube-scheduler").text())
                .startsWith("kube-scheduler flagz")
                .contains("\ncluster-domain=cluster.local\n");

        JsonNode flags = admin.get("/flagz", "application/json;v=v1beta1;g=config.k8s.io;as=Flagz")
                .expect(200);
        assertThat(flags.path("apiVersion").asString()).isEqualTo("config.k8s.io/v1beta1");
        assertThat(flags.at("/flags/cluster-domain").asString()).isEqualTo("cluster.local");
    }

    @Test
    void concurrent_scrapes_all_succeed() {
        List<CompletableFuture<Integer>> scrapes = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> admin.get("/metrics").status(), task -> new Thread(task).start()))
                .limit(16)
                .toList();

        assertThat(scrapes).extracting(CompletableFuture::join).containsOnly(200);
    }

    @Test
    void an_unknown_component_is_not_found() {
        admin.get("/metrics?component=etcd").refused(404, "NotFound", "component");
    }
}
