package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.it.Manifests;
import org.nakhoda.it.cluster.GoTools;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import tools.jackson.databind.JsonNode;

/** kube-prometheus from its unchanged manifests: the operator, Prometheus, kube-state-metrics, and Kubernetes' rules and dashboards. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringAddon {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Pattern PARTS = Pattern.compile(
            "(prometheusOperator|prometheus|kubeStateMetrics|kubernetesControlPlane|kubePrometheus)-.*");

    /** The first two always fire. Alertmanager is not installed, and the sidecars do reach their CPU limit of 10m. */
    private static final Set<String> EXPECTED_ALERTS =
            Set.of("Watchdog", "InfoInhibitor", "PrometheusNotConnectedToAlertmanagers", "CPUThrottlingHigh");

    /** Metrics of Go, those that Kubernetes 1.37 lacks too, node-exporter's, and block I/O, which not every kernel counts by cgroup. */
    private static final Pattern NOT_OURS = Pattern.compile(
            "go_goroutines|scheduler_volume_scheduling|storage_operation_errors_total|kubelet_node_config_error|node_cpu|node_netstat|node_memory_Mem|container_fs_");

    private Path manifests;
    private AddonCluster cluster;
    private Kubectl kubectl;
    private Prometheus prometheus;

    @BeforeAll
    void install(@TempDir Path folder) throws IOException {
        manifests = Path.of(
                Objects.requireNonNull(
                        System.getenv("KUBE_PROMETHEUS"), "set KUBE_PROMETHEUS to a checkout of kube-prometheus"),
                "manifests");
        cluster = new AddonCluster("mon", folder);
        Path tools = GoTools.of("addons");
        image("prometheus-operator", tools.resolve("operator"));
        image("prometheus-config-reloader", tools.resolve("prometheus-config-reloader"));
        image("kube-state-metrics", tools.resolve("kube-state-metrics"));
        image("kube-rbac-proxy", tools.resolve("kube-rbac-proxy"));
        image("prometheus", Programs.onPath("prometheus"));
        kubectl = cluster.kubectl();
        prometheus = new Prometheus(kubectl, "monitoring", "prometheus-k8s-0");
        kubectl.ok("apply --server-side -f %s", manifests.resolve("setup"));
        kubectl.ok("wait crd --all --for=condition=Established");
        kubectl.ok("apply -f %s", parts().stream().map(Path::toString).collect(Collectors.joining(",")));
        // for conda-forge's Prometheus, which cannot read a newer configuration or EndpointSlices of
        // discovery.k8s.io/v1
        kubectl.ok(
                "-n monitoring patch prometheus k8s --type merge -p %s",
                "{\"spec\":{\"version\":\"2.34.0\",\"serviceDiscoveryRole\":\"Endpoints\"}}");
        kubectl.ok("create clusterrole endpoints-reader --verb list,watch --resource endpoints");
        kubectl.ok(
                "create clusterrolebinding endpoints-reader --clusterrole endpoints-reader --serviceaccount monitoring:prometheus-k8s");
        String own = new Shell(List.of(), Map.of(), TestCluster.HOME)
                .run("./nakhoda", "monitoring", "--nodes")
                .orFail();
        kubectl.withInput(own, "-n", "monitoring", "apply", "-f", "-").orFail();
        within(TIMEOUT, () -> assertThat(prometheus.targets())
                .extracting(target -> target.at("/labels/job").asString())
                .contains(
                        "apiserver",
                        "kubelet",
                        "kube-scheduler",
                        "kube-controller-manager",
                        "kube-proxy",
                        "coredns",
                        "kube-state-metrics"));
    }

    private List<Path> parts() throws IOException {
        try (Stream<Path> files = Files.list(manifests)) {
            return files.filter(
                            file -> PARTS.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** Pushes an image of one program, under the name that the manifests use. */
    private void image(String repository, Path program) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path part : parts()) {
            text.append(Files.readString(part));
        }
        String name = Pattern.compile("[-\\w./]+/" + repository + ":v[\\d.]+")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        String file = "/bin/" + program.getFileName();
        cluster.image().add(program, file).entrypoint(file).push(name);
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void every_panel_has_data() throws IOException {
        kubectl.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, namespace: default}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: default}
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec:
                      terminationGracePeriodSeconds: 1
                      containers: [{name: main, image: %s, resources: {limits: {cpu: 200m, memory: 64Mi}}, volumeMounts: [{name: data, mountPath: /data}]}]
                      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                """.formatted(Manifests.IMAGE));
        kubectl.ok("expose deployment web --port 80");
        // for the panel of failed runtime operations
        kubectl.ok("run missing --image test/missing:1");
        List<Dashboards.Panel> all = Dashboards.panels(manifests.resolve("grafana-dashboardDefinitions.yaml"));
        List<Dashboards.Panel> empty = new ArrayList<>(all);
        try {
            within(TIMEOUT, () -> {
                empty.removeIf(panel -> panel.queries().stream().anyMatch(prometheus::hasData));
                return assertThat(empty)
                        .filteredOn(panel -> !panel.queries().stream().allMatch(NOT_OURS.asPredicate()))
                        .extracting(Dashboards.Panel::name)
                        .allMatch(name -> name.endsWith("SLI - Errors"));
            });
        } finally {
            kubectl.ok("delete pod missing");

            System.out.printf(
                    "%d of %d panels are empty: %s%n",
                    empty.size(),
                    all.size(),
                    empty.stream().map(Dashboards.Panel::name).toList());
        }
    }

    @Test
    @Order(2)
    void all_targets_are_up_and_no_alert_is_false() {
        assertThat(prometheus.targets())
                .filteredOn(target -> !target.path("health").asString().equals("up"))
                .extracting(target -> target.path("scrapeUrl") + ": " + target.path("lastError"))
                .isEmpty();
        List<JsonNode> rules = prometheus.rules();
        assertThat(rules).filteredOn(rule -> rule.has("lastError")).isEmpty();
        assertThat(rules)
                .extracting(rule -> rule.path("name").asString())
                .contains("KubeSchedulerDown", "NakhodaNoLeader");
        System.out.printf(
                "%d targets, %d rules, active alerts: %s%n",
                prometheus.targets().size(), rules.size(), prometheus.activeAlerts());
        within(TIMEOUT, () -> assertThat(prometheus.activeAlerts()).isSubsetOf(EXPECTED_ALERTS));
    }

    /** Provoking these alerts would take hours, or another release. */
    @Test
    @Order(3)
    void the_series_behind_the_slow_alerts_exist() {
        assertThat(List.of(
                        "apiserver_request:burnrate5m{verb=\"write\"} or code_verb:apiserver_request_total:increase1h{verb=\"POST\"}",
                        "apiserver_client_certificate_expiration_seconds_count > 0",
                        "kubernetes_build_info{job=\"kubelet\"}",
                        "rest_client_requests_total{job=\"apiserver\"}",
                        "kubelet_certificate_manager_client_expiration_renew_errors",
                        "kubelet_server_expiration_renew_errors",
                        "kube_node_role{role=\"control-plane\"}",
                        "nakhoda_certificate_expiration_timestamp_seconds"))
                .allMatch(prometheus::hasData);
    }

    @Test
    @Order(4)
    void an_unavailable_api_service_raises_its_alerts() {
        kubectl.apply("""
                apiVersion: apiregistration.k8s.io/v1
                kind: APIService
                metadata: {name: v1.missing.example.com}
                spec: {group: missing.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 1, insecureSkipTLSVerify: true, service: {namespace: default, name: missing}}
                """);
        within(TIMEOUT, () -> assertThat(prometheus.activeAlerts()).contains("KubeAggregatedAPIDown"));
    }
}
