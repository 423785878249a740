package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** The endpoints that monitoring charts scrape, on their usual ports. */
class MetricsIT {
    private final TestCluster cluster = TestCluster.shared();
    private final Kubectl kubectl = cluster.kubectl();

    private String get(String url, String token) {
        return cluster.onNode()
                .run(
                        "curl",
                        "--silent",
                        "--insecure",
                        "--max-time",
                        "60",
                        "--header",
                        "Authorization: Bearer " + token,
                        url)
                .orFail();
    }

    @Test
    void each_component_serves_its_own_metrics_to_an_authorized_account() {
        String namespace = cluster.newNamespace("metrics");
        kubectl.ok("-n %s create serviceaccount prometheus", namespace);
        String token = kubectl.ok("-n %s create token prometheus", namespace).strip();
        String node = "https://" + cluster.nodeAddress();
        assertThat(get(node + ":10259/metrics", "invalid")).contains("Unauthorized");
        assertThat(get(node + ":10259/metrics", token)).contains("Forbidden");

        kubectl.ok(
                "create clusterrole %s --verb get --resource nodes/metrics --non-resource-url /metrics --non-resource-url /metrics/slis",
                namespace);
        kubectl.ok(
                "create clusterrolebinding %s --clusterrole %s --serviceaccount %s:prometheus",
                namespace, namespace, namespace);
        kubectl.ok("-n %s run web --image %s --port 80 --expose", namespace, Manifests.IMAGE);

        eventually(() -> assertThat(get(node + ":10259/metrics", token))
                .contains(
                        "scheduler_pod_scheduling_sli_duration_seconds_bucket",
                        "rest_client_requests_total",
                        "kubernetes_build_info")
                .doesNotContain("apiserver_"));
        assertThat(get(node + ":10257/metrics", token))
                .contains("workqueue_depth{name=\"deployment\"}", "process_cpu_seconds_total")
                .doesNotContain("scheduler_");
        assertThat(get(node + ":10257/api/v1/namespaces", token)).contains("NotFound");
        eventually(() -> assertThat(get(node + ":10250/metrics", token))
                .contains(
                        "kubelet_cgroup_manager_duration_seconds_bucket",
                        "storage_operation_duration_seconds_bucket",
                        "volume_manager_total_volumes",
                        "kubelet_started_pods_total",
                        "kubelet_server_expiration_renew_errors 0"));
        for (int port : List.of(6443, 10250, 10257, 10259)) {
            assertThat(get(node + ":" + port + "/metrics/slis", token)).contains("kubernetes_healthcheck{");
        }
        eventually(() -> assertThat(kubectl.ok("get --raw /api/v1/nodes/node-a/proxy/runningpods/"))
                .contains(namespace));
        kubectl.ok("-n %s run failing --image %s --restart Never --command -- false", namespace, Manifests.IMAGE);
        eventually(
                () -> assertThat(get(node + ":10250/metrics", token))
                        .contains(
                                "kubelet_terminated_containers_total{container_type=\"container\",exit_code=\"1\",reason=\"Error\"}"));
        assertThat(get(node + ":6443/metrics", token))
                .containsPattern("apiserver_client_certificate_expiration_seconds_count [1-9]");
        eventually(() -> assertThat(get("http://127.0.0.1:10249/metrics", ""))
                .contains("kubeproxy_network_programming_duration_seconds_count"));
        assertThat(get("http://127.0.0.1:9153/metrics", "")).contains("process_resident_memory_bytes");
        kubectl.ok("delete namespace %s --wait=false", namespace);
    }

    @Test
    void prometheus_finds_the_scheduler_and_the_controllers_by_their_labels() {
        Map.of("kube-scheduler", 10259, "kube-controller-manager", 10257)
                .forEach((name, port) -> eventually(() -> assertThat(kubectl.ok(
                                "-n kube-system get endpointslices -l app.kubernetes.io/name=%s -o jsonpath={..addresses[0]}:{..ports[0].port}",
                                name))
                        .isEqualTo(cluster.nodeAddress() + ":" + port)));
    }
}
