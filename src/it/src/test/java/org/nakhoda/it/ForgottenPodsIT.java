package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;
import static org.nakhoda.it.cluster.Eventually.within;

import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** What a runtime or an agent has lost track of goes all the same. */
@Tag("long")
class ForgottenPodsIT {
    private static final String GROUP = "nakhodalost";

    /** The moments in which a kill leaves these are too short to be hit at will, so they are made by hand as it would leave them. */
    @Test
    void what_a_kill_leaves_half_made_goes_and_what_is_in_use_stays() {
        try (TestCluster cluster = TestCluster.prepare("nakhoda-lost", "172.31.253.1")) {
            cluster.nakhoda("up", "--cgroup-root", GROUP).orFail();
            Kubectl kubectl = cluster.kubectl();
            eventually(() -> kubectl.apply(Manifests.pod("default", "staying", "Always", "sleep 100000", "")));
            kubectl.ok("wait --for=condition=Ready --timeout=170s pod/staying");
            try {
                onNode(cluster, """
                        ip netns add cni-lost-empty
                        ip netns add cni-lost-used
                        ip -n cni-lost-used address add 192.0.2.1/32 dev lo
                        mkdir -p $0/bundle $0/node/pods/former $0/logs/pods/default_earlier_long-gone/main
                        cd $0/bundle; echo {} > config.json; mkfifo log
                        containerd-shim-runc-v2 -namespace k8s.io -address $0/containerd/containerd.sock -id half-made start 3<>log
                        group=$(dirname $(find /sys/fs/cgroup/$1 /sys/fs/cgroup/pids/$1 -name 'pod*' -type d 2>/dev/null))/podformer
                        mkdir -p $group/container
                        sleep 600 >/dev/null 2>&1 & echo $! > $group/container/cgroup.procs
                        """);
                String left = """
                        ls /run/netns | grep cni-lost
                        pgrep -f '[s]him.* half-[m]ade' | sed 's/.*/shim/'
                        find $0/node/pods $0/logs/pods /sys/fs/cgroup/$1 /sys/fs/cgroup/pids/$1 -name '*former' -printf '%f\\n' -o -name '*-gone' -printf '%f\\n' 2>/dev/null || true
                        """;
                assertThat(onNode(cluster, left).lines())
                        .containsExactlyInAnyOrder(
                                "cni-lost-empty",
                                "cni-lost-used",
                                "shim",
                                "former",
                                "podformer",
                                "default_earlier_long-gone");

                kill(cluster, "run/containerd.pid");
                kill(cluster, "run/node.pid");

                within(Duration.ofMinutes(4), () -> assertThat(onNode(cluster, left))
                        .isEqualTo("cni-lost-used\n"));
                assertThat(kubectl.ok("get pod staying -o jsonpath={..restartCount}"))
                        .isEqualTo("0");
                assertThat(kubectl.ok("exec staying -- echo here")).isEqualTo("here\n");
                kubectl.ok("logs staying");
            } finally {
                cluster.onNode().run("sh", "-c", "ip netns delete cni-lost-empty; ip netns delete cni-lost-used");
            }
        }
    }

    private static String onNode(TestCluster cluster, String script) {
        return cluster.onNode()
                .run("sh", "-ec", script, cluster.data().toString(), GROUP)
                .orFail();
    }

    @Test
    void down_leaves_neither_containers_nor_their_networks_behind_where_the_runtime_has_lost_its_records() {
        try (TestCluster cluster = TestCluster.prepare("nakhoda-lost", "172.31.253.1")) {
            cluster.nakhoda("up").orFail();
            Kubectl kubectl = cluster.kubectl();
            kubectl.apply(Manifests.webApplication("default", "web", 1));
            kubectl.ok("rollout status deployment/web --timeout=120s");
            Set<String> networks = networks(cluster);
            assertThat(networks).isNotEmpty();

            kill(cluster, "run/supervisor.pid");
            kill(cluster, "run/containerd.pid");
            String runtime = cluster.data().resolve("containerd").toString();
            assertThat(cluster.onNode()
                            .run("find", runtime, "-name", "meta.db", "-print", "-delete")
                            .orFail())
                    .isNotEmpty();
            // tells that the runtime could not remove them, and does it without the runtime
            cluster.nakhoda("down");

            assertThat(cluster.onNode().run("ps", "-eo", "args").orFail()).doesNotContain(cluster.data() + "/");
            assertThat(cluster.onNode().run("ls", "/run/netns").orFail().split("\n"))
                    .doesNotContainAnyElementsOf(networks);
            cluster.nakhoda("down").orFail();
        }
    }

    /** The names of the network namespaces in which the cluster's containers run. */
    private static Set<String> networks(TestCluster cluster) {
        String own = cluster.data().toString();
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("containerd-shim"))
                .filter(shim -> shim.info().commandLine().orElse("").contains(own))
                .flatMap(ProcessHandle::descendants)
                .map(container -> cluster.onNode()
                        .run("ip", "netns", "identify", Long.toString(container.pid()))
                        .out()
                        .strip())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    private static void kill(TestCluster cluster, String pidFile) {
        cluster.onNode().run("kill", "-9", Long.toString(cluster.pid(pidFile))).orFail();
    }
}
