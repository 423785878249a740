package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;
import static org.nakhoda.it.cluster.Eventually.within;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** Pods come and go while the agent and the runtime are killed at random: for {@code -Dchurn.minutes}, by {@code -Dchurn.seed}. */
@Tag("long")
class ChurnIT {
    private static final String GROUP = "nakhodachurn";
    private static final int PODS = 8;
    private static final Duration SETTLING = Duration.ofMinutes(6);

    private static final String VOLUMES = """
                ports: [{containerPort: 80, hostPort: PORT}]
                readinessProbe: {exec: {command: ["true"]}, periodSeconds: 5}
                volumeMounts: [{name: memory, mountPath: /m}, {name: config, mountPath: /c, subPath: ca.crt}, {name: disk, mountPath: /d}]
              volumes:
              - {name: memory, emptyDir: {medium: Memory}}
              - {name: config, configMap: {name: kube-root-ca.crt}}
              - {name: disk, emptyDir: {}}
            """;

    private final long seed = Long.getLong("churn.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private TestCluster cluster;
    private Kubectl kubectl;

    @BeforeEach
    void aNode() {
        cluster = TestCluster.prepare("nakhoda-it-churn", "172.31.245.1");
        cluster.nakhoda("up", "--cgroup-root", GROUP).orFail();
        kubectl = cluster.kubectl();
    }

    @AfterEach
    void itGoes() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Mounts, processes, interfaces, routes, control groups, rules, addresses, files and what the runtime keeps. */
    private List<String> traces() {
        return cluster.onNode()
                .run("sh", "-c", """
                grep -F " $0/" /proc/mounts | cut -d' ' -f2
                pgrep -af "[c]ontainerd-shim.* $0/"
                ip -o link | cut -d: -f2
                ip route
                find /sys/fs/cgroup/$1 /sys/fs/cgroup/*/$1 -type d -name 'pod*' 2>/dev/null
                nft --stateless list ruleset
                find $0/cni/addresses -name '*.*.*.*'
                ls $0/node/pods $0/node/memory $0/logs/pods
                ctr -a $0/containerd/containerd.sock -n k8s.io containers ls -q
                ctr -a $0/containerd/containerd.sock -n k8s.io snapshots ls | grep -v Committed | cut -d' ' -f1
                """, cluster.data().toString(), GROUP)
                .out()
                .lines()
                .toList();
    }

    private void make(int number) {
        boolean ends = random.nextInt(3) == 0;
        kubectl.withInput(
                Manifests.pod(
                        "default",
                        "pod-" + number,
                        random.nextBoolean() ? "Never" : "Always",
                        ends ? "sleep 2" : "sleep 100000",
                        VOLUMES.replace("PORT", Integer.toString(20_000 + number))),
                "create",
                "-f",
                "-");
    }

    @Test
    void nothing_is_left_behind_and_the_pod_that_stayed_has_noticed_nothing() throws InterruptedException {
        eventually(() -> kubectl.apply(Manifests.pod("default", "staying", "Always", "sleep 100000", "")));
        kubectl.ok("wait --for=condition=Ready --timeout=170s pod/staying");
        List<String> before = traces();
        assertThat(before)
                .anyMatch(line -> line.contains("containerd-shim"))
                .anyMatch(line -> line.contains("/kubepods/"));
        int kills = 0;

        long end = System.nanoTime()
                + Duration.ofMinutes(Long.getLong("churn.minutes", 2)).toNanos();
        while (System.nanoTime() < end) {
            for (int i = 0; i < 3; i++) {
                kubectl.call(
                        "delete pod pod-%d --wait=false%s",
                        random.nextInt(PODS), random.nextInt(4) == 0 ? " --force" : "");
                make(random.nextInt(PODS));
                // not a wait for anything: it makes the moment of the kill a random one
                Thread.sleep(random.nextInt(1500));
            }
            if (random.nextInt(3) == 0) {
                kills += kill(random.nextBoolean() ? "run/node.pid" : "run/containerd.pid") ? 1 : 0;
            }
        }
        kubectl.ok("delete pods --wait=false --field-selector=metadata.name!=staying");

        System.out.println("seed " + seed + ", " + kills + " kills");
        within(SETTLING, () -> assertThat(kubectl.ok("get pods -o name")).isEqualTo("pod/staying\n"));
        within(SETTLING, () -> assertThat(traces()).containsExactlyInAnyOrderElementsOf(before));
        assertThat(kubectl.ok("get pod staying -o jsonpath={.status.phase},{..restartCount}"))
                .isEqualTo("Running,0");
    }

    /** @return false if it has not come back yet */
    private boolean kill(String pidFile) {
        try {
            return ProcessHandle.of(cluster.pid(pidFile))
                    .filter(process -> process.info()
                            .commandLine()
                            .orElse("")
                            .contains(cluster.data().toString()))
                    .map(ProcessHandle::destroyForcibly)
                    .orElse(false);
        } catch (UncheckedIOException | NumberFormatException e) {
            return false;
        }
    }
}
