package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** What a node says of its machine, and its end. The machine cannot go down for a test: a {@code systemctl} of two lines says that it does. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MachineLifecycleIT {
    private static final String IDLE = "sleep 100000";
    private static final String CRITICAL = "  priorityClassName: system-node-critical\n";

    private TestCluster cluster;
    private Kubectl kubectl;
    private Path folder;

    @BeforeAll
    void aNode(@TempDir Path programs) throws IOException {
        folder = programs;
        Files.writeString(folder.resolve("state"), "running");
        Files.writeString(folder.resolve("systemctl"), "#!/bin/sh\nexec cat " + folder + "/state\n")
                .toFile()
                .setExecutable(true);
        cluster = TestCluster.prepare("nakhoda-it-life", "172.31.244.1", folder);
        cluster.nakhoda(
                        "up",
                        "--cgroup-root",
                        "nakhodalife",
                        "--kubelet-dir",
                        folder.resolve("kubelet").toString(),
                        "--pod-log-dir",
                        folder.resolve("log").toString(),
                        "--max-pods",
                        "200",
                        "--max-restart-backoff",
                        "1s",
                        "--seccomp-default",
                        "true",
                        "--system-logs",
                        "true",
                        "--shutdown-grace",
                        "60s",
                        "--shutdown-grace-critical",
                        "20s")
                .orFail();
        kubectl = cluster.kubectl();
    }

    @AfterAll
    void itGoes() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private void run(String name, String command, String extra) {
        eventually(() -> kubectl.apply(Manifests.pod("default", name, "Never", command, extra)
                .replace("GracePeriodSeconds: 1", "GracePeriodSeconds: 15")));
    }

    private String fate(String pod) {
        return kubectl.ok(
                "get pod %s -o jsonpath={.status.phase},{.status.reason},{.status.conditions[?(@.type=='DisruptionTarget')].reason}",
                pod);
    }

    @Test
    @Order(1)
    void the_kernels_kill_is_an_event_of_the_node_whose_conditions_say_that_it_is_well() {
        run("greedy", "dd if=/dev/zero of=/dev/null bs=100M count=1", "    resources: {limits: {memory: 20Mi}}\n");

        eventually(() -> assertThat(kubectl.ok("get events --field-selector=reason=OOMKilling"))
                .contains("node/node-a", "(dd)"));
        assertThat(kubectl.ok("get node node-a -o jsonpath={.status.conditions[?(@.status=='False')].type}"))
                .contains(
                        "KernelDeadlock", "ReadonlyFilesystem", "FrequentKubeletRestart", "FrequentContainerdRestart");
    }

    @Test
    @Order(2)
    void its_logs_are_asked_for_through_the_api() {
        String logs = "get --raw /api/v1/nodes/node-a/proxy/logs/?query=%s";

        assertThat(kubectl.ok(logs, "kubelet&pattern=Registered.node&tailLines=1"))
                .endsWith("Registered node node-a\n")
                .hasLineCount(1);
        assertThat(kubectl.ok(logs, "containerd")).contains("containerd successfully booted");
        assertThat(kubectl.call(logs, "kubelet&tailLines=many").err()).contains("BadRequest");
    }

    @Test
    @Order(2)
    void a_collector_finds_a_containers_log_by_its_name_where_the_node_says_that_logs_are() {
        run("talker", "echo words; " + IDLE, "");
        String links = "cd " + folder + "/log/containers; cat talker_default_main-*.log";

        eventually(() -> assertThat(sh(links)).endsWith("stdout F words\n"));
        assertThat(kubectl.ok("logs talker")).isEqualTo("words\n");
        assertThat(Json.parse(kubectl.ok("get --raw /api/v1/nodes/node-a/proxy/configz"))
                        .at("/kubeletconfig/podLogsDir")
                        .asString())
                .isEqualTo(folder + "/log/pods");

        kubectl.ok("delete pod talker --grace-period=1");
        eventually(
                () -> assertThat(cluster.onNode().run("find", folder + "/log").orFail())
                        .doesNotContain("talker"));
    }

    @Test
    @Order(2)
    void it_takes_as_many_pods_and_restarts_as_soon_as_it_is_told() {
        assertThat(kubectl.ok("get node node-a -o jsonpath={.status.capacity.pods},{.status.allocatable.pods}"))
                .isEqualTo("200,200");

        eventually(() -> kubectl.apply(Manifests.pod("default", "crashing", "Always", "false", "")));

        // with the usual back-off the eighth restart comes after a quarter of an hour
        eventually(() -> assertThat(kubectl.ok("get pod crashing -o jsonpath={..restartCount}"))
                .matches("[89]|\\d\\d+"));
        kubectl.ok("delete pod crashing --grace-period=1");
    }

    @Test
    @Order(2)
    void a_large_log_is_put_aside_and_one_that_is_deleted_is_begun_anew() {
        String flood = "yes $(seq -s- 300) | head -c 11000000";
        run(
                "flood",
                "%s; until [ -e /more ]; do sleep 1; done; %s; while sleep 1; do echo on; done".formatted(flood, flood),
                "");
        String logs = folder + "/log/pods/default_flood_*/main";
        eventually(() -> assertThat(sh("ls " + logs)).matches("0.log\n0.log.[-\\d]+\n"));

        kubectl.ok("exec flood -- touch /more");
        eventually(() -> assertThat(sh("ls " + logs)).matches("0.log\n0.log.[-\\d]+.gz\n0.log.[-\\d]+\n"));
        assertThat(sh("zcat " + logs + "/*.gz | head -1")).contains("stdout F 1-2-3-");

        sh("rm " + logs + "/0.log");
        eventually(() -> assertThat(sh("cat " + logs + "/0.log")).endsWith("stdout F on\n"));
        assertThat(kubectl.ok("logs flood --tail=1")).isEqualTo("on\n");
        kubectl.ok("delete pod flood --grace-period=1");
    }

    @Test
    @Order(2)
    void it_tells_of_its_own_work_under_the_names_that_dashboards_ask_a_kubelet_for() {
        List<String> rising = List.of(
                "kubelet_pod_start_duration_seconds_count",
                "kubelet_pod_worker_duration_seconds_count{operation_type=\"create\"}",
                "kubelet_runtime_operations_total{operation_type=\"run_podsandbox\"}",
                "kubelet_runtime_operations_duration_seconds_sum{operation_type=\"create_container\"}",
                "kubelet_runtime_operations_errors_total{operation_type=\"start_container\"}",
                "kubelet_pleg_relist_duration_seconds_count",
                "kubelet_pleg_relist_interval_seconds_sum",
                "process_cpu_seconds_total");
        Map<String, Double> before = metrics();

        run("counted", IDLE, "");
        kubectl.ok("run mistyped --image=%s --restart=Never --command -- /nowhere", Manifests.IMAGE);

        eventually(() -> {
            Map<String, Double> after = metrics();
            assertThat(rising).allMatch(name -> after.getOrDefault(name, 0.0) > before.getOrDefault(name, 0.0));
            assertThat(after.get("process_resident_memory_bytes")).isGreaterThan(10 << 20);
            assertThat(after.get("kubelet_certificate_manager_client_ttl_seconds"))
                    .isPositive();
            assertThat(after.get("kubelet_certificate_manager_server_ttl_seconds"))
                    .isPositive();
        });
        kubectl.ok("delete pod counted mistyped --grace-period=1");
    }

    private Map<String, Double> metrics() {
        return kubectl.ok("get --raw /api/v1/nodes/node-a/proxy/metrics")
                .lines()
                .filter(line -> line.startsWith("kubelet_") || line.startsWith("process_"))
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(words -> words[0], words -> Double.valueOf(words[1])));
    }

    private String sh(String script) {
        return cluster.onNode().run("sh", "-c", script).out();
    }

    @Test
    @Order(3)
    void a_critical_pod_is_made_room_for_and_waits_for_it() {
        String most = "    resources: {requests: {cpu: " + (Runtime.getRuntime().availableProcessors() * 1000 - 300)
                + "m}}\n";
        run("large", "trap 'sleep 5; exit' TERM; sleep 100000 & wait", most);
        run("small", IDLE, "    resources: {requests: {cpu: 10m}}\n");
        kubectl.ok("wait --for=condition=Ready --timeout=170s pod/large pod/small");

        run("vital", IDLE, most + CRITICAL + "  nodeName: node-a\n");

        eventually(() -> assertThat(fate("large")).isEqualTo("Failed,Preempting,TerminationByKubelet"));
        eventually(() -> assertThat(fate("vital")).isEqualTo("Running,,"));
        assertThat(fate("small")).isEqualTo("Running,,");
        assertThat(Instant.parse(kubectl.ok("get pod vital -o jsonpath={..running.startedAt}")))
                .isAfterOrEqualTo(kubectl.ok("get pod large -o jsonpath={..state.terminated.finishedAt}"));
        assertThat(kubectl.ok("exec small -- grep Seccomp: /proc/1/status"))
                .as("by seccomp-default")
                .endsWith("2\n");
        kubectl.ok("delete pod large small vital --grace-period=1");
    }

    @Test
    @Order(4)
    void pods_outlive_the_agent_but_with_the_machine_they_end_in_order() throws IOException {
        String shared = "    volumeMounts: [{name: v, mountPath: /v}]\n  volumes: [{name: v, hostPath: {path: " + folder
                + "}}]\n";
        String leaving = "trap 'sleep %d; hostname >> /v/ended; exit 0' TERM; sleep 100000 & wait";
        run("application", leaving.formatted(3), shared);
        run("network", leaving.formatted(0), shared + CRITICAL);
        kubectl.ok("wait --for=condition=Ready --timeout=170s pod/application pod/network");

        stopAgent();
        assertThat(folder.resolve("ended")).doesNotExist();
        run("later", IDLE, "");
        kubectl.ok("wait --for=condition=Ready --timeout=170s pod/later");

        Files.writeString(folder.resolve("state"), "stopping");
        cluster.nakhoda("down", "--keep-pods").orFail();
        Files.writeString(folder.resolve("state"), "running");

        assertThat(folder.resolve("ended")).hasContent("application\nnetwork");
        cluster.nakhoda("up", "--cgroup-root", "nakhodalife", "--kubelet-dir", folder + "/kubelet")
                .orFail();
        for (String pod : List.of("application", "network", "later")) {
            assertThat(fate(pod)).isEqualTo("Failed,Terminated,TerminationByKubelet");
        }
    }

    @Test
    @Order(5)
    void no_socket_of_a_killed_agent_outlasts_a_purge() {
        String sockets = "find " + folder + " -type s";
        eventually(() ->
                assertThat(cluster.onNode().run("sh", "-c", sockets).orFail()).hasLineCount(2));
        for (String process : List.of("run/supervisor.pid", "run/node.pid")) {
            ProcessHandle.of(cluster.pid(process)).orElseThrow().destroyForcibly();
        }

        cluster.nakhoda("down", "--purge", "--yes").orFail();

        assertThat(cluster.onNode().run("sh", "-c", sockets).orFail()).isEmpty();
    }

    /** The supervisor starts another. */
    private void stopAgent() {
        ProcessHandle agent = ProcessHandle.of(cluster.pid("run/node.pid")).orElseThrow();
        agent.destroy();
        eventually(() -> assertThat(agent.isAlive()).isFalse());
    }
}
