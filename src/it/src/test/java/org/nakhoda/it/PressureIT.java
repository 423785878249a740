package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/**
 * A node that is driven short of memory, disk and processes. The machine itself is not: all but 600 MiB of its memory are reserved, the
 * node's disk is a file system of its own, and the threshold of processes lies a little below what is free.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PressureIT {
    private static final String GROUP = "nakhodapressure";
    private static final String SLOW_TO_END = "trap 'sleep 8; exit 7' TERM; sleep 100000 & wait";
    private static final List<String> PODS = List.of("bystander", "hungry", "hoarding", "forking");

    private TestCluster cluster;
    private Kubectl kubectl;

    private long figure(String script) {
        return Long.parseLong(cluster.onNode().run("sh", "-c", script).orFail().strip());
    }

    @BeforeAll
    void aSmallNode() {
        cluster = TestCluster.prepare("nakhoda-it-small", "172.31.251.1");
        cluster.onNode()
                .run(
                        "sh",
                        "-c",
                        "mkdir -p $0/node && mount -t tmpfs -o size=200m small $0/node",
                        cluster.data().toString())
                .orFail();
        long memory = figure("awk '/MemTotal/ {print $2}' /proc/meminfo");
        long processes = figure("cat /proc/sys/kernel/pid_max /proc/sys/kernel/threads-max | sort -n | head -1")
                - figure("cut -d/ -f2 /proc/loadavg | cut -d' ' -f1");
        cluster.nakhoda(
                        "up",
                        "--cgroup-root",
                        GROUP,
                        "--reserved",
                        "memory=" + (memory - 600 * 1024) + "Ki",
                        "--eviction-hard",
                        "memory.available<100Mi,nodefs.available<10%,pid.available<" + (processes - 1000),
                        "--eviction-soft",
                        "nodefs.available<50%",
                        "--eviction-soft-grace-period",
                        "nodefs.available=15s",
                        "--eviction-max-pod-grace-period",
                        "60")
                .orFail();
        kubectl = cluster.kubectl();
        eventually(() ->
                PODS.forEach(name -> kubectl.apply(Manifests.pod("default", name, "Always", SLOW_TO_END, """
                    resources: {requests: {cpu: 125m, memory: %s}}
                    volumeMounts: [{name: v, mountPath: /v}]
                  volumes: [{name: v, emptyDir: {}}]
                """.formatted(
                                        name.equals("bystander") ? "350Mi" : "10Mi"))
                        .replace("GracePeriodSeconds: 1", "GracePeriodSeconds: 60"))));
        kubectl.ok("wait --for=condition=Ready --timeout=170s pods --all");
    }

    @AfterAll
    void itGoes() {
        if (cluster != null) {
            cluster.nakhoda("down");
            cluster.onNode().run("umount", "--recursive", cluster.data() + "/node");
            cluster.close();
        }
    }

    private void begin(String pod, String script) {
        kubectl.run("exec", pod, "--", "sh", "-c", "(" + script + ") >/dev/null 2>&1 &")
                .orFail();
    }

    private void goesAlone(String pod, String resource, String condition, String news) {
        eventually(() -> assertThat(kubectl.ok("get pod %s -o jsonpath={.status['phase','reason','message']}", pod))
                .startsWith("Failed Evicted The node was low on resource: " + resource));
        eventually(() -> assertThat(kubectl.ok(
                        "get node node-a -o jsonpath={.status.conditions[?(@.type=='%s')].status}", condition))
                .isEqualTo("True"));
        assertThat(kubectl.ok("get pods --field-selector=status.phase=Failed -o name")
                        .lines())
                .hasSize(PODS.indexOf(pod));
        eventually(() -> assertThat(kubectl.ok("describe node node-a"))
                .contains("EvictionThresholdMet", "Attempting to reclaim " + resource, "status is now: " + news));
    }

    private String exitCode(String pod) {
        return kubectl.ok("get pod %s -o jsonpath={.status.containerStatuses[0].state.terminated.exitCode}", pod);
    }

    @Test
    @Order(1)
    void the_tiers_weigh_what_their_pods_request() {
        String tier = GROUP + "/kubepods/burstable";
        boolean unified = Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers"));

        assertThat(figure("cat /sys/fs/cgroup/" + (unified ? tier + "/cpu.weight" : "cpu/" + tier + "/cpu.shares")))
                .isEqualTo(unified ? 20 : 512);
        assertThat(kubectl.ok("get node node-a -o jsonpath={.status.allocatable.memory}"))
                .isEqualTo("500Mi");
    }

    @Test
    @Order(2)
    void short_of_memory_the_pod_above_its_request_goes_and_not_the_larger_one_and_the_next_agent_remembers() {
        begin("bystander", "dd if=/dev/zero bs=300M count=1 | sleep 100000");
        begin("hungry", "dd if=/dev/zero bs=230M count=1 | sleep 100000");

        goesAlone("hungry", "memory", "MemoryPressure", "NodeHasInsufficientMemory");
        assertThat(exitCode("hungry")).isEqualTo("137");

        ProcessHandle agent = ProcessHandle.of(cluster.pid("run/node.pid")).orElseThrow();
        agent.destroyForcibly();
        eventually(() -> assertThat(agent.isAlive()).isFalse());
        kubectl.apply(Manifests.pod("default", "late", "Never", "true", "  nodeName: node-a\n"));
        eventually(() -> assertThat(kubectl.ok("get pod late -o jsonpath={.status.message}"))
                .contains("The node had condition: [MemoryPressure]"));
        kubectl.ok("delete pod late");
    }

    @Test
    @Order(3)
    void short_of_disk_for_a_while_the_pod_that_fills_it_goes_with_its_grace_and_its_files_with_it() {
        begin("hoarding", "head -c 120000000 /dev/zero > /v/much");

        goesAlone("hoarding", "ephemeral-storage", "DiskPressure", "NodeHasDiskPressure");
        assertThat(exitCode("hoarding")).isEqualTo("7");
        assertThat(figure("du -sm " + cluster.data() + "/node | cut -f1")).isLessThan(20);
    }

    @Test
    @Order(4)
    void short_of_processes_the_pod_with_the_most_goes() {
        begin("bystander", "kill $(pidof dd)");
        begin("forking", "for i in $(seq 1200); do sleep 100000 & done");

        goesAlone("forking", "pids", "PIDPressure", "NodeHasInsufficientPID");
        assertThat(kubectl.ok("get --raw /api/v1/nodes/node-a/proxy/metrics"))
                .contains("kubelet_evictions{eviction_signal=\"pid.available\"} 1");
        assertThat(kubectl.ok("get pod bystander -o jsonpath={.status.phase},{..restartCount}"))
                .isEqualTo("Running,0");
    }
}
