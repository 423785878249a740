package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** Pods give the agent, with its default heap, at least ten times what large real ones do. It must be the same process afterwards. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeInputsIT {
    private static final String IDLE = "trap exit TERM; sleep 100000 & wait";

    private TestCluster cluster;
    private Kubectl kubectl;
    private String namespace;
    private long agent;

    @BeforeAll
    void start() {
        cluster = TestCluster.shared();
        kubectl = cluster.kubectl();
        namespace = cluster.newNamespace("large");
        agent = cluster.pid("run/node.pid");
        eventually(() -> kubectl.ok("-n %s get serviceaccount default", namespace));
    }

    @AfterEach
    void theAgentHasNotRestarted() {
        assertThat(ProcessHandle.of(agent)).isPresent();
        assertThat(kubectl.ok("get --raw /api/v1/nodes/node-a/proxy/healthz")).isEqualTo("ok");
    }

    @AfterAll
    void stop() {
        if (kubectl != null) {
            kubectl.ok("delete --wait=false namespace/%s", namespace);
        }
    }

    private void run(String name, String restartPolicy, String command, String extra) {
        kubectl.apply(Manifests.pod(namespace, name, restartPolicy, command, extra));
    }

    private String field(String pod, String path) {
        return kubectl.ok("-n %s get pod %s -o jsonpath={%s}", namespace, pod, path);
    }

    private String events(String pod) {
        return kubectl.ok("-n %s get events --field-selector involvedObject.name=%s", namespace, pod);
    }

    @Test
    void a_hosts_file_and_a_termination_log_of_three_gibibytes() {
        run(
                "files",
                "OnFailure",
                "test -e /v/again && exec grep -q localhost /etc/hosts; touch /v/again; truncate -s 3G /etc/hosts /dev/termination-log; exit 1",
                """
                    volumeMounts: [{name: v, mountPath: /v}]
                  volumes: [{name: v, emptyDir: {}}]
                """);

        eventually(() -> assertThat(field("files", ".status.phase")).isEqualTo("Succeeded"));
    }

    @Test
    void a_log_line_of_two_hundred_mebibytes_as_the_termination_message() {
        run(
                "line",
                "Never",
                "dd if=/dev/zero bs=1M count=200 2>/dev/null; echo the end; exit 1",
                "    terminationMessagePolicy: FallbackToLogsOnError\n");

        eventually(() -> assertThat(field("line", ".status.containerStatuses[0].state.terminated.message"))
                .hasSize(2048)
                .endsWith("the end\n"));
        kubectl.ok("-n %s delete pod line", namespace);
    }

    @Test
    void ten_probes_that_each_print_fifteen_mebibytes() {
        // containerd sends no response above 16 MiB.
        String probe =
                "    readinessProbe: {timeoutSeconds: 100, periodSeconds: 100, exec: {command: [sh, -c, 'until test -e /v/go; do sleep 1; done;"
                        + " dd if=/dev/zero bs=1M count=8; dd if=/dev/zero bs=1M count=7 >&2']}}\n    volumeMounts: [{name: v, mountPath: /v}]\n";
        StringBuilder more = new StringBuilder(probe);
        for (int i = 1; i < 10; i++) {
            more.append("  - name: c%d\n    image: %s\n    command: [sh, -c, '%s']\n%s"
                    .formatted(i, Manifests.IMAGE, IDLE, probe));
        }
        run("noisy", "Always", IDLE, more + "  volumes: [{name: v, emptyDir: {}}]\n");
        eventually(() -> kubectl.ok("-n %s exec noisy -c c9 -- touch /v/go", namespace));

        kubectl.ok("-n %s wait --for=condition=Ready --timeout=170s pod/noisy", namespace);
        kubectl.ok("-n %s delete pod noisy", namespace);
    }

    @Test
    void variables_that_expand_to_a_tebibyte() {
        StringBuilder env = new StringBuilder("    env:\n    - {name: V0, value: x}\n");
        for (int i = 1; i <= 40; i++) {
            env.append("    - {name: V%d, value: '$(V%d)$(V%<d)'}\n".formatted(i, i - 1));
        }
        run("variables", "Never", IDLE, env.toString());

        eventually(() -> assertThat(events("variables")).contains("must not exceed 2 MiB"));
    }

    @Test
    void twelve_volumes_that_each_project_half_a_gibibyte() {
        kubectl.withInput(
                        "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"large\"}, \"data\": {\"key\": \"%s\"}}"
                                .formatted("x".repeat(1_000_000)),
                        "-n",
                        namespace,
                        "create",
                        "-f",
                        "-")
                .orFail();
        String sources = IntStream.range(0, 540)
                .mapToObj(i -> "{configMap: {name: large, items: [{key: key, path: copy-" + i + "}]}}")
                .collect(Collectors.joining(", "));
        // Twelve at once, so that the sum is too large even if each stops at its own limit.
        kubectl.apply(IntStream.range(0, 12)
                .mapToObj(i -> Manifests.pod(
                                namespace,
                                "projected-" + i,
                                "Never",
                                IDLE,
                                "  volumes: [{name: v, projected: {sources: [" + sources + "]}}]\n")
                        .replace("metadata:\n", "metadata:\n  labels: {app: projected}\n"))
                .collect(Collectors.joining("---\n")));

        // Which of the two limits a pod meets first depends on the others.
        eventually(() ->
                assertThat(events("projected-11")).containsAnyOf("more than 32 MiB", "writing other large volumes"));
        kubectl.ok("-n %s delete pod -l app=projected", namespace);
    }

    @Test
    void a_volume_that_is_deeper_than_the_longest_path_is_deleted() {
        run(
                "deep",
                "Never",
                "cd /v; mkdir t; for i in $(seq 50); do mkdir -p n/$(printf 'd/%.0s' $(seq 400)); mv t n/$(printf 'd/%.0s' $(seq 400)); mv n t; done",
                """
                    volumeMounts: [{name: v, mountPath: /v}]
                  volumes: [{name: v, emptyDir: {}}]
                """);
        eventually(() -> assertThat(field("deep", ".status.phase")).isEqualTo("Succeeded"));

        assertThat(cluster.data().resolve("node/pods").resolve(field("deep", ".metadata.uid")))
                .doesNotExist();
    }

    @Test
    void a_directory_with_eight_hundred_thousand_long_names_gets_its_group() {
        kubectl.apply(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: wide, namespace: %s}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
                        .formatted(namespace));
        String uid = kubectl.ok("-n %s get pvc wide -o jsonpath={.metadata.uid}", namespace);
        Path volume = cluster.data().resolve("volumes").resolve(uid);
        // In memory, so that the test needs neither the disk's inodes nor its time.
        cluster.onNode()
                .run("sh", "-c", "mkdir $0 && mount -t tmpfs -o size=16m,nr_inodes=900k tmpfs $0", volume.toString())
                .orFail();
        try {
            cluster.onNode()
                    .run(
                            Duration.ofMinutes(5),
                            "",
                            List.of(
                                    "sh",
                                    "-c",
                                    "cd $0; umask 0; seq -f %0240g 800000 | xargs touch",
                                    volume.toString()))
                    .orFail();
            run("wide", "Never", "test $(stat -c %g /v/$(printf %0240d 400000)) = 7", """
                        volumeMounts: [{name: v, mountPath: /v}]
                      securityContext: {fsGroup: 7}
                      volumes: [{name: v, persistentVolumeClaim: {claimName: wide}}]
                    """);

            eventually(() -> assertThat(field("wide", ".status.phase")).isEqualTo("Succeeded"));
        } finally {
            cluster.onNode().run("umount", "--lazy", volume.toString());
        }
    }

    @Test
    void a_resolver_option_with_a_line_break_is_reported_by_an_event() {
        run("resolver", "Never", IDLE, "  dnsConfig: {options: [{name: \"a\\nnameserver 192.0.2.1\"}]}\n");

        eventually(() ->
                assertThat(events("resolver")).contains("spec.dnsConfig.options must not contain control characters"));
    }
}
