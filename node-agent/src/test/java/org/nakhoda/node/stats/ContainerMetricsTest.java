package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerMetricsTest {
    private static final String SERVER = "container=\"server\",id=\"/kubepods/burstable/pod7/main\","
            + "image=\"docker.io/library/nginx:1.27\",name=\"main\",namespace=\"shop\",pod=\"web\"";
    private static final String SANDBOX = "container=\"\",id=\"/kubepods/burstable/pod7/box\","
            + "image=\"registry.k8s.io/pause:3.10\",name=\"box\",namespace=\"shop\",pod=\"web\"";
    private static final String POD =
            "container=\"\",id=\"/kubepods/burstable/pod7\",image=\"\",name=\"\",namespace=\"shop\",pod=\"web\"";
    private static final String NODE = "container=\"\",id=\"/\",image=\"\",name=\"\",namespace=\"\",pod=\"\"";

    @TempDir
    private Path folder;

    private RecordedNode node;

    @BeforeEach
    void record() throws IOException {
        node = new RecordedNode(folder);
    }

    private static List<String> lines(NodeUsage usage) {
        PrometheusText text = new PrometheusText();
        ContainerMetrics.write(text, usage, Map.of("254:0", "/dev/vda"));
        return text.toString().lines().toList();
    }

    @Test
    void dashboardsFindEachContainerItsPodAndTheNode() {
        List<String> lines = lines(node.measure(RecordedNode.pod()));

        assertThat(lines)
                .contains(
                        "# HELP container_cpu_usage_seconds_total Cumulative cpu time consumed in seconds.",
                        "# TYPE container_cpu_usage_seconds_total counter",
                        "container_cpu_usage_seconds_total{" + SERVER + ",cpu=\"total\"} 7",
                        "container_cpu_usage_seconds_total{" + POD + ",cpu=\"total\"} 8",
                        "container_cpu_usage_seconds_total{" + NODE + ",cpu=\"total\"} 90",
                        "container_memory_working_set_bytes{" + SERVER + "} 280000",
                        "container_memory_working_set_bytes{" + NODE + "} 260000",
                        "container_memory_rss{" + SERVER + "} 200000",
                        "container_memory_failures_total{" + SERVER
                                + ",scope=\"container\",failure_type=\"pgmajfault\"} 1",
                        "container_spec_memory_limit_bytes{" + SERVER + "} 500000",
                        "container_spec_memory_limit_bytes{" + NODE + "} 1000000",
                        "container_fs_writes_bytes_total{" + SERVER + ",device=\"/dev/vda\"} 512",
                        "container_start_time_seconds{" + SERVER + "} 1795348740",
                        "container_processes{" + SERVER + "} 1",
                        "container_file_descriptors{" + SERVER + "} 2",
                        "container_sockets{" + SERVER + "} 1");
    }

    @Test
    void aPodsNetworkIsToldOnceByItsSandbox() {
        List<String> lines = lines(node.measure(RecordedNode.pod()));

        assertThat(lines.stream().filter(line -> line.startsWith("container_network_receive_bytes_total{")))
                .containsExactly(
                        "container_network_receive_bytes_total{" + NODE + ",interface=\"eth0\"} 9000",
                        "container_network_receive_bytes_total{" + SANDBOX + ",interface=\"eth0\"} 300");
        assertThat(lines)
                .contains(
                        "container_network_receive_errors_total{" + SANDBOX + ",interface=\"eth0\"} 1",
                        "container_network_receive_packets_dropped_total{" + SANDBOX + ",interface=\"eth0\"} 2",
                        "container_network_transmit_packets_total{" + SANDBOX + ",interface=\"eth0\"} 2");
    }

    @Test
    void onlyWhatHasAQuotaCanBeThrottled() {
        assertThat(lines(node.measure(RecordedNode.pod())).stream()
                        .filter(line -> line.startsWith("container_cpu_cfs_periods_total{")))
                .containsExactly("container_cpu_cfs_periods_total{" + SERVER + "} 0");
    }

    @Test
    void aContainerThatEndsDuringAScrapeIsLeftOutOfIt() throws IOException {
        node.end(RecordedNode.POD + "/main");

        List<String> lines = lines(node.measure(RecordedNode.pod()));

        assertThat(lines).noneMatch(line -> line.contains("container=\"server\""));
        assertThat(lines).contains("container_cpu_usage_seconds_total{" + SANDBOX + ",cpu=\"total\"} 1");
    }

    @Test
    void aPodThatEndsDuringAScrapeLeavesTheNode() throws IOException {
        node.end(RecordedNode.POD);

        List<String> lines = lines(node.measure(RecordedNode.pod()));

        assertThat(lines).noneMatch(line -> line.contains("pod=\"web\""));
        assertThat(lines).contains("container_cpu_usage_seconds_total{" + NODE + ",cpu=\"total\"} 90");
    }
}
