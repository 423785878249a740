package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** Containers that are made anew by a rule or for a resize, and what they are given then. All pods are started at once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestartsIT {
    private static final String IDLE = "trap exit TERM; sleep 100000 & wait";

    private Kubectl kubectl;
    private String namespace;

    @BeforeAll
    void pods() {
        TestCluster cluster = TestCluster.shared();
        kubectl = cluster.kubectl();
        namespace = cluster.newNamespace("restarts");
        String fromAFile = """
                    env: [{name: RUN, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: RUN}}}]
                  volumes: [{name: v, emptyDir: {}}]
                  initContainers:
                  - name: count
                    image: IMAGE
                    volumeMounts: [{name: v, mountPath: /v}]
                    command: [sh, -c, "%s"]
                """;
        String ruled = """
                    restartPolicy: Never
                    restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [42]}}]
                """;
        String sidecar = "  - {name: beside, image: IMAGE, restartPolicy: Always, command: [sleep, '100000']}\n";
        String inheriting = """
                    resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]
                  resources: {requests: {cpu: 10m, memory: 20Mi}, limits: {cpu: 300m, memory: 64Mi}}
                """;
        String pods = String.join(
                "---\n",
                Manifests.pod(
                        namespace,
                        "twice",
                        "Never",
                        "echo run $RUN; test $RUN = 1 && exit 42; " + IDLE,
                        ruled
                                + fromAFile.formatted("echo >> /v/runs; echo RUN=\\\\'$(wc -l < /v/runs)\\\\' > /v/env")
                                + sidecar),
                Manifests.pod(namespace, "astray", "Never", "true", fromAFile.formatted("ln -s ../elsewhere /v/env")),
                Manifests.pod(namespace, "whole", "Always", IDLE, inheriting));
        eventually(() -> kubectl.apply(pods.replace("IMAGE", Manifests.IMAGE)));
    }

    @AfterAll
    void theyGo() {
        if (kubectl != null) {
            kubectl.ok("delete --wait=false namespace/%s", namespace);
        }
    }

    private String field(String pod, String path) {
        return kubectl.ok("-n %s get pod %s -o jsonpath={%s}", namespace, pod, path);
    }

    @Test
    void a_rule_restarts_all_containers_and_the_variable_is_read_anew_from_what_the_init_container_writes() {
        eventually(() ->
                assertThat(kubectl.ok("-n %s logs twice -c main", namespace)).isEqualTo("run 2\n"));

        eventually(() -> assertThat(field("twice", "..restartCount")).isEqualTo("1 1 1"));
        assertThat(kubectl.ok("-n %s logs twice -c main --previous", namespace)).isEqualTo("run 1\n");
        assertThat(field("twice", ".status.containerStatuses[0].lastState.terminated.exitCode"))
                .isEqualTo("42");
        assertThat(field("twice", ".status.conditions[?(@.type=='AllContainersRestarting')].status"))
                .isEqualTo("False");
        assertThat(field("twice", ".status.phase")).isEqualTo("Running");
    }

    @Test
    void a_container_without_probes_is_ready_from_the_first_word_that_it_runs() {
        String made = kubectl.withInput(
                        Manifests.pod(namespace, "plain", "Always", IDLE, ""),
                        "create",
                        "-f",
                        "-",
                        "-o",
                        "jsonpath={.metadata.resourceVersion}")
                .orFail();
        String changes =
                "/api/v1/namespaces/%s/pods?watch=true&timeoutSeconds=1&fieldSelector=metadata.name=plain&resourceVersion=%s"
                        .formatted(namespace, made);

        eventually(() -> assertThat(kubectl.run("get", "--raw", changes)
                        .orFail()
                        .lines()
                        .map(line -> Json.parse(line).at("/object/status"))
                        .filter(status -> status.path("phase").asString().equals("Running"))
                        .map(status -> status.at("/containerStatuses/0/ready").asBoolean()))
                .containsOnly(true));
    }

    @Test
    void a_file_of_variables_that_is_a_link_out_of_its_volume_is_not_read() {
        eventually(() -> assertThat(field("astray", ".status.containerStatuses[0].state.waiting['reason','message']"))
                .startsWith("CreateContainerConfigError file \"env\" of volume \"v\" leads out of the volume"));
    }

    @Test
    void a_container_that_has_its_pods_limit_is_restarted_when_that_shrinks() {
        kubectl.ok("-n %s wait --for=condition=Ready --timeout=170s pod/whole", namespace);
        String patch = "{\"spec\":{\"resources\":{\"limits\":{\"cpu\":\"200m\",\"memory\":\"48Mi\"}}}}";

        kubectl.run("-n", namespace, "patch", "pod", "whole", "--subresource=resize", "-p", patch)
                .orFail();

        eventually(() -> assertThat(field("whole", "..restartCount")).isEqualTo("1"));
        eventually(() ->
                assertThat(field("whole", ".status.resources.limits.memory")).isEqualTo("48Mi"));
        String limit = "cd /sys/fs/cgroup; cat memory.max memory/memory.limit_in_bytes 2>/dev/null | xargs";
        eventually(() -> assertThat(kubectl.run("-n", namespace, "exec", "whole", "--", "sh", "-c", limit)
                        .orFail())
                .isEqualTo((48 << 20) + "\n"));
        assertThat(kubectl.ok("-n %s get events", namespace)).doesNotContain("FailedSync", "ResizeError");
    }
}
