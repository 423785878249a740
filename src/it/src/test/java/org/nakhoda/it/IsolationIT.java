package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** What a pod asks for is given or refused, and what it has promised is held against it. All pods are started at once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IsolationIT {
    private static final String IDLE = "trap exit TERM; sleep 100000 & wait";

    private TestCluster cluster;
    private Kubectl kubectl;
    private String namespace;

    @BeforeAll
    void pods() {
        cluster = TestCluster.shared();
        kubectl = cluster.kubectl();
        namespace = cluster.newNamespace("isolation");
        kubectl.apply("{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: plain}, handler: runc}");
        String volume = """
                    volumeMounts: [{name: v, mountPath: /v}]
                  volumes: [{name: v, emptyDir: {sizeLimit: 1Mi}}]
                """;
        String named = """
                    volumeMounts: [{name: config, mountPath: /config}, {name: about, mountPath: /about}]
                    lifecycle: {postStart: {httpGet: {port: 8080, path: /missing, host: HOST}}}
                  hostname: one
                  subdomain: sub
                  setHostnameAsFQDN: true
                  runtimeClassName: plain
                  volumes:
                  - {name: config, configMap: {name: kube-root-ca.crt}}
                  - {name: about, downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}
                """;
        String leaving = """
                    volumeMounts: [{name: v, mountPath: /v}]
                  hostnameOverride: kdc.corp.example
                  volumes: [{name: v, emptyDir: {}}]
                  initContainers:
                  - {name: beside, image: %s, restartPolicy: Always, command: [sh, -c, "%s"], volumeMounts: [{name: v, mountPath: /v}],
                    lifecycle: {preStop: {exec: {command: [touch, /v/warned]}}}}
                """.formatted(Manifests.IMAGE, IDLE);
        String stored = """
                    volumeMounts:
                    - {name: secret, mountPath: /secret}
                    - {name: secret, mountPath: /key, subPath: key}
                    - {name: disk, mountPath: /disk}
                    - {name: memory, mountPath: /memory}
                    - {name: claim, mountPath: /claim}
                  volumes:
                  - {name: secret, secret: {secretName: secret}}
                  - {name: disk, emptyDir: {}}
                  - {name: memory, emptyDir: {medium: Memory}}
                  - {name: claim, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}
                """;
        kubectl.ok("-n %s create secret generic secret --from-literal=key=value", namespace);
        String sized = """
                    resources: {requests: {cpu: 100m, memory: 20Mi}, limits: {cpu: 200m, memory: 64Mi}}
                  - name: java
                    image: %1$s
                    command: [sh, -c, "%2$s"]
                    resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]
                    resources: {requests: {memory: 20Mi}, limits: {cpu: 100m, memory: 32Mi}}
                """.formatted(Manifests.IMAGE, IDLE);
        eventually(() -> kubectl.apply(String.join(
                "---\n",
                pod(
                        "server",
                        "exec httpd -f -p 8080",
                        "    resources: {requests: {cpu: 500m}}\n    readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}\n"),
                pod("greedy", "head -c 2000000 /dev/zero > /v/much; " + IDLE, volume),
                pod("sparse", "truncate -s 1G /v/holes; " + IDLE, volume),
                pod(
                        "leaving",
                        "trap 'until test -e /v/warned; do sleep 0.2; done; exit 0' TERM; echo here; sleep 100000 & wait",
                        leaving),
                pod("private", IDLE, stored + "  hostUsers: false\n"),
                pod("unprivileged", IDLE, stored + "  securityContext: {runAsUser: 1000, runAsGroup: 1000}\n"),
                pod(
                                "pretender",
                                "head -c 2000000 /dev/zero >> /etc/hosts; head -c 2000000 /dev/zero > /dev/termination-log; "
                                        + IDLE,
                                "    resources: {limits: {ephemeral-storage: 3Mi}}\n")
                        .replace("metadata:\n", "metadata:\n  annotations: {kubernetes.io/config.source: file}\n"),
                pod("sized", IDLE, sized))));
        kubectl.ok("-n %s wait --for=condition=Ready --timeout=170s pod/server pod/sized pod/sparse", namespace);
        kubectl.apply(pod("named", IDLE, named.replace("HOST", field("server", ".status.podIP"))));
    }

    @AfterAll
    void theyGo() {
        if (kubectl != null) {
            kubectl.ok("delete --wait=false namespace/%s runtimeclass/plain", namespace);
        }
    }

    private String pod(String name, String command, String extra) {
        return Manifests.pod(namespace, name, "OnFailure", command, extra);
    }

    private String field(String pod, String path) {
        return kubectl.ok("-n %s get pod %s -o jsonpath={%s}", namespace, pod, path);
    }

    private String in(String pod, String container, String script) {
        return kubectl.run("-n", namespace, "exec", pod, "-c", container, "--", "sh", "-c", script)
                .orFail()
                .strip();
    }

    @Test
    void a_pod_of_a_runtime_class_whose_hook_got_404_knows_its_full_name_and_cannot_write_what_the_node_writes() {
        kubectl.ok("-n %s wait --for=condition=Ready --timeout=170s pod/named", namespace);
        String name = "one.sub." + namespace + ".svc.cluster.local";

        assertThat(in("named", "main", "hostname; hostname -f")).isEqualTo(name + "\n" + name);
        assertThat(
                        in(
                                "named",
                                "main",
                                "touch /config/a /about/a /var/run/secrets/kubernetes.io/serviceaccount/a 2>&1 | grep -c Read-only"))
                .isEqualTo("3");
        assertThat(field("named", ".status.containerStatuses[0].restartCount")).isEqualTo("0");
    }

    @Test
    void a_pod_has_the_name_of_its_choice_and_its_sidecar_is_warned_before_the_main_container_has_ended() {
        eventually(() ->
                assertThat(kubectl.ok("-n %s logs leaving -c main", namespace)).isEqualTo("here\n"));
        assertThat(in("leaving", "main", "hostname; hostname -f")).isEqualTo("kdc.corp.example\nkdc.corp.example");

        // it ends, and stays to be looked at
        kubectl.ok(
                "-n %s patch pod leaving -p %s", namespace, "{\"metadata\":{\"finalizers\":[\"nakhoda.org/look\"]}}");
        try {
            kubectl.ok("-n %s delete pod leaving --grace-period=100 --wait=false", namespace);
            eventually(() -> assertThat(field("leaving", ".status.containerStatuses[0].state.terminated.exitCode"))
                    .isEqualTo("0"));
        } finally {
            kubectl.ok("-n %s patch pod leaving -p %s", namespace, "{\"metadata\":{\"finalizers\":null}}");
        }
    }

    @Test
    void a_user_namespace_is_given_or_refused_and_not_left_out_in_silence() {
        if (kubectl.ok("get node node-a -o jsonpath={.status.runtimeHandlers[*].features.userNamespaces}")
                .contains("true")) {
            eventually(() ->
                    assertThat(in("private", "main", "cat /proc/self/uid_map")).endsWith(" 65536"));
            usesItsVolumes("private");
            assertThat(openToOtherUsers()).isEmpty();
        } else {
            eventually(() ->
                    assertThat(field("private", ".status['phase','message']")).contains("Failed", "hostUsers"));
        }
    }

    @Test
    void a_pod_that_fills_its_volume_beyond_the_limit_is_evicted_and_one_with_a_sparse_file_is_not() {
        eventually(() -> assertThat(field("greedy", ".status['phase','reason','message']"))
                .isEqualTo("Failed Evicted Usage of EmptyDir volume \"v\" exceeds the limit \"1Mi\". "));

        assertThat(field("greedy", ".status.conditions[*].reason")).contains("TerminationByKubelet");
        assertThat(field("sparse", ".status['phase','reason']")).isEqualTo("Running");
    }

    private void usesItsVolumes(String pod) {
        eventually(() -> assertThat(
                        in(
                                pod,
                                "main",
                                "set -e; for d in /disk /memory /claim /dev/shm; do cp /key $d/file; cat $d/file; done; cat /secret/key"))
                .isEqualTo("value".repeat(5)));
    }

    /**
     * The files that uid 65534 can read and the entries that it can write, except PostgreSQL's programs and port. Root lists the paths,
     * because a directory that can only be traversed hides names but protects nothing.
     */
    private List<String> openToOtherUsers() {
        String script = """
                find "$0" ! -type l ! -path "$0/postgres/bin-*" ! -path '*/rootfs/*' ! -path '*/snapshots/*/fs/*' -print0 2>/dev/null |
                  setpriv --reuid 65534 --regid 65534 --clear-groups xargs -0 sh -c '
                    for f; do if test -w "$f" || { test -r "$f" && ! test -d "$f"; }; then echo "$f"; fi; done' sh
                """;
        return cluster.onNode()
                .run("sh", "-c", script, cluster.data().toString())
                .orFail()
                .lines()
                .filter(path -> !path.endsWith("/postgres/port") && !path.endsWith("/postgres/prepare.lock"))
                .toList();
    }

    @Test
    void other_users_of_the_machine_reach_nothing_in_the_data_directory_while_a_non_root_pod_uses_its_volumes() {
        usesItsVolumes("unprivileged");

        assertThat(openToOtherUsers()).isEmpty();
    }

    @Test
    void the_hosts_file_and_the_termination_log_count_against_the_limit_also_of_a_pod_that_claims_to_be_static() {
        eventually(() -> assertThat(field("pretender", ".status['phase','reason','message']"))
                .startsWith("Failed Evicted Pod ephemeral local storage"));
    }

    private void resize(String container, String resources) {
        String patch = "{\"spec\":{\"containers\":[{\"name\":\"" + container + "\",\"resources\":"
                + resources.replace('\'', '"') + "}]}}";
        kubectl.run("-n", namespace, "patch", "pod", "sized", "--subresource=resize", "-p", patch)
                .orFail();
    }

    /** Memory in bytes and microseconds of a processor in each tenth of a second, as the kernel has them. */
    private String limitsOf(String container) {
        return in(
                "sized",
                container,
                "cd /sys/fs/cgroup; cat memory.max cpu.max memory/memory.limit_in_bytes cpu/cpu.cfs_quota_us 2>/dev/null | cut -d' ' -f1 | xargs");
    }

    @Test
    void containers_are_resized_in_place_or_by_a_restart_and_wait_for_room() {
        resize("main", "{'limits':{'cpu':'500m','memory':'128Mi'}}");
        eventually(() -> assertThat(limitsOf("main")).isEqualTo((128 << 20) + " 50000"));
        resize("java", "{'limits':{'memory':'48Mi'}}");
        eventually(() -> assertThat(limitsOf("java")).isEqualTo((48 << 20) + " 10000"));
        eventually(() -> assertThat(field("sized", ".status.containerStatuses[*]['name','restartCount']"))
                .containsPattern("main java 0 1|java main 1 0"));

        in("sized", "main", "head -c 40000000 /dev/zero > /dev/shm/held");
        resize("main", "{'limits':{'memory':'24Mi'}}");
        eventually(() ->
                assertThat(field("sized", ".status.conditions[*].message")).contains("below current usage"));
        in("sized", "main", "rm /dev/shm/held");
        eventually(() -> assertThat(limitsOf("main")).isEqualTo((24 << 20) + " 50000"));

        String all = Integer.parseInt(kubectl.ok("get node node-a -o jsonpath={.status.allocatable.cpu}")) * 1000 - 200
                + "m";
        resize("main", "{'requests':{'cpu':'" + all + "'},'limits':{'cpu':'" + all + "'}}");
        eventually(
                () -> assertThat(field("sized", ".status.conditions[*].reason")).contains("Deferred"));
        assertThat(field("sized", ".status.containerStatuses[*].allocatedResources.cpu"))
                .isEqualTo("100m 100m");
        resize("main", "{'requests':{'cpu':'50m'},'limits':{'cpu':'100m'}}");
        eventually(
                () -> assertThat(field("sized", ".status.conditions[*].type")).doesNotContain("PodResize"));
        assertThat(limitsOf("main")).isEqualTo((24 << 20) + " 10000");
        eventually(() -> assertThat(kubectl.ok("-n %s get events", namespace))
                .contains("ResizeStarted", "ResizeCompleted", "ResizeDeferred", "ResizeError"));
    }
}
