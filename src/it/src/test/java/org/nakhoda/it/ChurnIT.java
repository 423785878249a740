package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;
import static org.nakhoda.it.cluster.Eventually.within;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** Pods come and go while the agent, the runtime and a CSI driver are killed at random: for {@code -Dchurn.minutes}, by {@code -Dchurn.seed}. */
@Tag("long")
class ChurnIT {
    private static final String GROUP = "nakhodachurn";
    private static final int PODS = 8;
    private static final Duration SETTLING = Duration.ofMinutes(6);

    private static final String VOLUMES = """
                ports: [{containerPort: 80, hostPort: PORT}]
                readinessProbe: {exec: {command: ["true"]}, periodSeconds: 5}
                volumeMounts: [{name: memory, mountPath: /m}, {name: config, mountPath: /c, subPath: ca.crt}, {name: disk, mountPath: /d}, {name: more, mountPath: /v}]
              volumes:
              - {name: memory, emptyDir: {medium: Memory}}
              - {name: config, configMap: {name: kube-root-ca.crt}}
              - {name: disk, emptyDir: {}}
              - {name: more, MORE}
            """;

    private static final String CLAIM =
            "{storageClassName: loop, accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}";

    /** None of the driver's, a claim that pods share, one of the pod's own, and an inline volume. */
    private static final List<String> MORE = List.of(
            "emptyDir: {}",
            "persistentVolumeClaim: {claimName: shared}",
            "ephemeral: {volumeClaimTemplate: {spec: " + CLAIM + "}}",
            "csi: {driver: loop.nakhoda.org}");

    private final long seed = Long.getLong("churn.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private TestCluster cluster;
    private Kubectl kubectl;
    private LoopDriver loop;
    private String driver;

    @BeforeEach
    void aNode() throws IOException {
        cluster = TestCluster.prepare("nakhoda-it-churn", "172.31.245.1");
        loop = new LoopDriver(cluster);
        driver = loop.manifest();
        cluster.nakhoda("up", "--cgroup-root", GROUP).orFail();
        kubectl = cluster.kubectl();
    }

    @AfterEach
    void itGoes() {
        if (cluster != null) {
            loop.removeDisks();
            cluster.close();
        }
    }

    /**
     * Mounts, unused network namespaces, processes, interfaces, routes, control groups, rules, addresses, files and what the runtime keeps. Not the kubelet's folder
     * itself, which is a mount from the first driver on until the node goes down; nor the files inside a projected volume, whose
     * directory is replaced with each new token.
     */
    private List<String> traces() {
        return cluster.onNode()
                .run(
                        "sh",
                        "-c",
                        """
                grep -F " $0/" /proc/mounts | cut -d' ' -f2 | grep -Fvx $0/node/kubelet
                for net in $(grep -o '/netns/cni-[^ ]*' /proc/mounts | cut -d/ -f3); do [ -n "$(ip netns pids $net)" ] || echo $net; done
                pgrep -af "[c]ontainerd-shim.* $0/"
                ip -o link | cut -d: -f2
                ip route
                find /sys/fs/cgroup/$1 /sys/fs/cgroup/*/$1 -type d -name 'pod*' 2>/dev/null
                nft --stateless list ruleset
                find $0/cni/addresses -name '*.*.*.*'
                ls $0/node/pods $0/node/memory $0/logs/pods $0/logs/containers
                find $0/node/kubelet/pods/* $0/node/kubelet/plugins/kubernetes.io/csi/*/* $2/* -print -path '*~projected/*' -prune 2>/dev/null
                losetup --list | grep -F $2/
                ctr -a $0/containerd/containerd.sock -n k8s.io containers ls -q
                ctr -a $0/containerd/containerd.sock -n k8s.io snapshots ls | grep -v Committed | cut -d' ' -f1
                """,
                        cluster.data().toString(),
                        GROUP,
                        loop.disks().toString())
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
                        VOLUMES.replace("PORT", Integer.toString(20_000 + number))
                                .replace("MORE", MORE.get(random.nextInt(MORE.size())))),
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
        kubectl.apply(driver);
        kubectl.apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: shared}, spec: " + CLAIM + "}");
        useSharedClaim("writer", "echo kept > /v/file");
        Set<String> volumes = new HashSet<>();
        Map<String, Integer> kills = new TreeMap<>();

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
            volumes.addAll(kubectl.ok("get pv -o name")
                    .replace("persistentvolume/", "")
                    .lines()
                    .toList());
            if (random.nextInt(3) == 0) {
                String victim = List.of("node", "containerd", "driver").get(random.nextInt(3));
                if (victim.equals("driver") ? killDriver() : kill("run/" + victim + ".pid")) {
                    kills.merge(victim, 1, Integer::sum);
                }
            }
        }
        kubectl.ok("delete pods --wait=false --field-selector=metadata.name!=staying");

        System.out.println("seed " + seed + ", killed " + kills);
        eventually(() -> kubectl.apply(driver));
        useSharedClaim("reader", "grep kept /v/file");
        kubectl.ok("delete pvc shared --wait=false");
        within(SETTLING, () -> assertThat(kubectl.ok("get pv,pvc,volumeattachments -o name"))
                .isEqualTo(""));
        kubectl.ok("delete pod -n driver driver");
        within(SETTLING, () -> assertThat(kubectl.ok("get pods -o name")).isEqualTo("pod/staying\n"));
        letADayPass();
        removeDisksOtherThan(volumes);
        within(SETTLING, () -> {
            List<String> after = traces();
            assertThat(after.stream().filter(line -> !before.contains(line)))
                    .as("left behind")
                    .isEmpty();
            return assertThat(after).containsExactlyInAnyOrderElementsOf(before);
        });
        assertThat(kubectl.ok("get pod staying -o jsonpath={.status.phase},{..restartCount}"))
                .isEqualTo("Running,0");
    }

    /** The empty folder of a container that containerd was making as it died is held by a lease, which it drops itself after a day. */
    private void letADayPass() {
        String leases = "ctr -a " + cluster.data() + "/containerd/containerd.sock -n k8s.io leases";
        cluster.onNode()
                .run("sh", "-c", leases + " ls | grep gc.expire | cut -d' ' -f1 | xargs -r " + leases + " rm --sync")
                .orFail();
    }

    /** A provisioner that is killed after it has made a disk and before it has made its volume forgets it, if the claim is gone by then. */
    private void removeDisksOtherThan(Set<String> volumes) {
        assertThat(volumes).isNotEmpty();
        for (File disk : loop.disks().toFile().listFiles(file -> !volumes.contains(file.getName()))) {
            System.out.println(disk + " was never seen as a volume");
            assertThat(disk.delete()).isTrue();
        }
    }

    private void useSharedClaim(String pod, String script) {
        kubectl.apply(Manifests.pod("default", pod, "Never", script, """
                    volumeMounts: [{name: v, mountPath: /v}]
                  volumes: [{name: v, persistentVolumeClaim: {claimName: shared}}]
                """));
        within(SETTLING, () -> assertThat(kubectl.ok("get pod %s -o jsonpath={.status.phase}", pod))
                .isEqualTo("Succeeded"));
        kubectl.ok("delete pod %s", pod);
    }

    /** Its container is started again, ever later: so its pod is replaced at every other turn. */
    private boolean killDriver() {
        if (random.nextBoolean()) {
            kubectl.call("delete pod -n driver driver --force");
            kubectl.withInput(driver, "apply", "-f", "-");
            return true;
        }
        return cluster.onNode().run("sh", "-c", """
                for pid in $(pgrep -x loopdriver); do grep -q /$0/ /proc/$pid/cgroup && kill -KILL $pid && exit; done; false
                """, GROUP).exit() == 0;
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
