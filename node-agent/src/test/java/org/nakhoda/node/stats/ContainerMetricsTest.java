package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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

    /** Labels are written in the order of their names. */
    private static String labels(String owner, String others) {
        return Arrays.stream((owner + "," + others).split(",")).sorted().collect(Collectors.joining(","));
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
                        "container_cpu_usage_seconds_total{" + labels(SERVER, "cpu=\"total\"") + "} 7.0",
                        "container_cpu_usage_seconds_total{" + labels(POD, "cpu=\"total\"") + "} 8.0",
                        "container_cpu_usage_seconds_total{" + labels(NODE, "cpu=\"total\"") + "} 90.0",
                        "container_memory_working_set_bytes{" + SERVER + "} 280000.0",
                        "container_memory_working_set_bytes{" + NODE + "} 260000.0",
                        "container_memory_rss{" + SERVER + "} 200000.0",
                        "container_memory_failures_total{"
                                + labels(SERVER, "scope=\"container\",failure_type=\"pgmajfault\"") + "} 1.0",
                        "container_spec_memory_limit_bytes{" + SERVER + "} 500000.0",
                        "container_spec_memory_limit_bytes{" + NODE + "} 1000000.0",
                        "container_fs_writes_bytes_total{" + labels(SERVER, "device=\"/dev/vda\"") + "} 512.0",
                        "container_start_time_seconds{" + SERVER + "} 1.79534874E9",
                        "container_processes{" + SERVER + "} 1.0",
                        "container_file_descriptors{" + SERVER + "} 2.0",
                        "container_sockets{" + SERVER + "} 1.0");
    }

    @Test
    void aPodsNetworkIsToldOnceByItsSandbox() {
        List<String> lines = lines(node.measure(RecordedNode.pod()));

        assertThat(lines.stream().filter(line -> line.startsWith("container_network_receive_bytes_total{")))
                .containsExactly(
                        "container_network_receive_bytes_total{" + labels(NODE, "interface=\"eth0\"") + "} 9000.0",
                        "container_network_receive_bytes_total{" + labels(SANDBOX, "interface=\"eth0\"") + "} 300.0");
        assertThat(lines)
                .contains(
                        "container_network_receive_errors_total{" + labels(SANDBOX, "interface=\"eth0\"") + "} 1.0",
                        "container_network_receive_packets_dropped_total{" + labels(SANDBOX, "interface=\"eth0\"")
                                + "} 2.0",
                        "container_network_transmit_packets_total{" + labels(SANDBOX, "interface=\"eth0\"") + "} 2.0");
    }

    @Test
    void onlyWhatHasAQuotaCanBeThrottled() {
        assertThat(lines(node.measure(RecordedNode.pod())).stream()
                        .filter(line -> line.startsWith("container_cpu_cfs_periods_total{")))
                .containsExactly("container_cpu_cfs_periods_total{" + SERVER + "} 0.0");
    }

    @Test
    void aContainerThatEndsDuringAScrapeIsLeftOutOfIt() throws IOException {
        node.end(RecordedNode.POD + "/main");

        List<String> lines = lines(node.measure(RecordedNode.pod()));

        assertThat(lines).noneMatch(line -> line.contains("container=\"server\""));
        assertThat(lines).contains("container_cpu_usage_seconds_total{" + labels(SANDBOX, "cpu=\"total\"") + "} 1.0");
    }

    @Test
    void aPodThatEndsDuringAScrapeLeavesTheNode() throws IOException {
        node.end(RecordedNode.POD);

        List<String> lines = lines(node.measure(RecordedNode.pod()));

        assertThat(lines).noneMatch(line -> line.contains("pod=\"web\""));
        assertThat(lines).contains("container_cpu_usage_seconds_total{" + labels(NODE, "cpu=\"total\"") + "} 90.0");
    }
}
