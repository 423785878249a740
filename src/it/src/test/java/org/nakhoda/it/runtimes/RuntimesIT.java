package org.nakhoda.it.runtimes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.Containerd2;
import org.nakhoda.it.cluster.ExternalContainerd;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import org.nakhoda.it.cluster.TestRegistry;

/** The isolation that containerd 2 can give, and at the end the same node on a runtime that behaves as CRI-O does. */
@Tag("long")
class RuntimesIT extends ImagePullContract {
    private static final String PLAIN = "archived.test/plain:1";

    @Override
    TestCluster prepare() {
        return TestCluster.prepare(RegistryTestCluster.NAME, RegistryTestCluster.ADDRESS, Containerd2.programs());
    }

    private String ofNode(String path) {
        return stage.kubectl.ok("get node node-a -o jsonpath={.status%s}", path);
    }

    @Test
    void the_node_tells_what_its_runtime_can_do() {
        assertThat(ofNode(".nodeInfo.containerRuntimeVersion")).matches("containerd://v?2\\..*");
        assertThat(ofNode(".features.supplementalGroupsPolicy")).isEqualTo("true");
        assertThat(ofNode(".runtimeHandlers[?(@.name=='runc')].features"))
                .isEqualTo("{\"recursiveReadOnlyMounts\":true,\"userNamespaces\":true}");
    }

    private long firstId(String pod) {
        String map = stage.in(pod, "cat /proc/self/uid_map /proc/self/gid_map | sort -u | xargs");
        assertThat(map).matches("0 \\d+ 65536");
        return Long.parseLong(map.split(" ", -1)[1]);
    }

    private void restartContainer(String pod) {
        stage.kubectl.run("exec", pod, "--", "kill", "1");
        eventually(() -> assertThat(stage.field(pod, ".status.containerStatuses[0]['restartCount','ready']"))
                .isEqualTo("1 true"));
        assertThat(stage.field(pod, ".status.containerStatuses[0].lastState.terminated.exitCode"))
                .isEqualTo("3");
    }

    @Test
    void a_pod_with_its_own_users_keeps_its_range_and_its_files_keep_their_owners() {
        stage.pod(
                "own",
                RegistryTestCluster.DEMO,
                "volumeMounts: [{name: v, mountPath: /v}]",
                "hostUsers: false, volumes: [{name: v, emptyDir: {}}]");
        stage.runs("own");
        long first = firstId("own");
        String uid = stage.field("own", ".metadata.uid");
        assertThat(
                        stage.in(
                                "own",
                                "touch /v/a /tmp/a; stat -Lc %u /v/a /bin/sh /etc/hosts /var/run/secrets/kubernetes.io/serviceaccount/token | xargs"))
                .isEqualTo("0 0 0 0");
        assertThat(stage.onNode("find " + stage.cluster.data() + "/node -path '*" + uid + "*/v/a' -printf %U"))
                .isEqualTo("0");

        stage.kill("node");
        stage.pod("next", RegistryTestCluster.DEMO, "", "hostUsers: false");
        stage.runs("next");
        restartContainer("own");

        assertThat(firstId("own"))
                .isEqualTo(first)
                .isGreaterThanOrEqualTo(65536)
                .isNotEqualTo(firstId("next"));
        stage.kubectl.ok("delete pod own next");
        assertThat(stage.cluster.data().resolve("node/users")).isEmptyDirectory();
    }

    @Test
    void strict_groups_leave_out_those_of_the_image() {
        for (String policy : List.of("Merge", "Strict")) {
            stage.pod(
                    policy.toLowerCase(Locale.ROOT),
                    PLAIN,
                    "",
                    "securityContext: {runAsUser: 1000, runAsGroup: 1000, supplementalGroups: [4000], supplementalGroupsPolicy: "
                            + policy + "}");
        }
        stage.runs("merge", "strict");

        assertThat(stage.in("merge", "id -G")).isEqualTo("1000 50 4000");
        assertThat(stage.in("strict", "id -G")).isEqualTo("1000 4000");
        assertThat(stage.field("strict", ".status.containerStatuses[0].user.linux"))
                .isEqualTo("{\"gid\":1000,\"supplementalGroups\":[1000,4000],\"uid\":1000}");
    }

    @Test
    void what_is_mounted_below_a_recursively_read_only_volume_cannot_be_written() {
        // in the data folder, where the cluster's end unmounts it
        Path shared = stage.cluster.data().resolve("shared");
        stage.onNode("mkdir -p " + shared + "/below; mount -t tmpfs -o size=1m below " + shared + "/below");
        stage.pod(
                "reader",
                RegistryTestCluster.DEMO,
                """
                volumeMounts: [{name: v, mountPath: /a, readOnly: true, recursiveReadOnly: Enabled},
                  {name: v, mountPath: /b, readOnly: true, recursiveReadOnly: IfPossible}, {name: v, mountPath: /c, readOnly: true}]""",
                "automountServiceAccountToken: false, volumes: [{name: v, hostPath: {path: " + shared + "}}]");
        stage.runs("reader");

        assertThat(stage.in("reader", "for v in a b c; do touch /$v/below/$v; done; ls /c/below"))
                .isEqualTo("c");
        assertThat(stage.field("reader", ".status.containerStatuses[0].volumeMounts[*].recursiveReadOnly"))
                .isEqualTo("Enabled Enabled Disabled");
    }

    @Test
    void an_image_is_a_volume_for_those_who_may_pull_it() {
        secret("data", "ann", TestRegistry.PASSWORD);
        String volume = "volumes: [{name: v, image: {reference: \"" + stage.push(stage.closed, "data")
                + "\", pullPolicy: %s}}]";
        String mounts = "volumeMounts: [{name: v, mountPath: /whole}, {name: v, mountPath: /part, subPath: about}]";
        stage.pod(
                "user",
                stage.push(stage.open, "program"),
                "imagePullPolicy: Always, " + mounts,
                "imagePullSecrets: [{name: data}], " + volume.formatted("Always"));
        stage.runs("user");
        stage.pod("outsider", RegistryTestCluster.DEMO, mounts, volume.formatted("IfNotPresent"));

        assertThat(stage.in("user", "cat /whole/about/name /part/name; echo 2>&1 > /whole/new; true"))
                .startsWith("datadata")
                .contains("Read-only");
        stage.waits("outsider", NOT_PULLED);
    }

    @Test
    void a_pod_has_its_class_with_its_overhead_and_its_seccomp_file() throws IOException {
        assumeTrue(stage.onNode("runc --version").contains("libseccomp"), "runc was built without libseccomp-dev");
        Files.writeString(
                Files.createDirectories(stage.cluster.data().resolve("node/seccomp"))
                        .resolve("flat.json"),
                """
         {"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["mkdir", "mkdirat"], "action": "SCMP_ACT_ERRNO"}]}""");
        stage.kubectl.apply(
                "---\n{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: heavy}, handler: runc, overhead: {podFixed: {memory: 16Mi}}}");
        eventually(() -> stage.pod(
                "flat",
                RegistryTestCluster.DEMO,
                "resources: {limits: {memory: 32Mi}}, securityContext: {seccompProfile: {type: Localhost, localhostProfile: flat.json}}",
                "runtimeClassName: heavy, hostUsers: false"));
        stage.runs("flat");

        assertThat(stage.in("flat", "touch /tmp/a && mkdir /tmp/b 2>&1; true")).contains("Operation not permitted");
        String group = RegistryTestCluster.GROUP + "/kubepods/burstable/pod" + stage.field("flat", ".metadata.uid");
        assertThat(stage.onNode("cd /sys/fs/cgroup; cat " + group + "/memory.max || cat memory/" + group
                        + "/memory.limit_in_bytes"))
                .isEqualTo("" + (48 << 20));
    }

    @Test
    void a_pod_has_the_huge_pages_that_it_has_asked_for_and_no_more() {
        String pool = "/sys/kernel/mm/hugepages/hugepages-2048kB/nr_hugepages";
        assumeTrue(
                Files.exists(Path.of(pool)) && stage.onNode("cat " + pool).equals("0"),
                "this machine's huge pages are somebody's");
        try {
            stage.onNode("echo 4 > " + pool);
            eventually(() -> assertThat(ofNode(".allocatable.hugepages-2Mi")).isEqualTo("8Mi"));
            stage.pod(
                    "paged",
                    RegistryTestCluster.DEMO,
                    "resources: {limits: {memory: 32Mi, hugepages-2Mi: 4Mi}}, volumeMounts: [{name: v, mountPath: /v}]",
                    "volumes: [{name: v, emptyDir: {medium: HugePages}}]");
            stage.runs("paged");

            assertThat(
                            stage.in(
                                    "paged",
                                    "for f in a b c; do fallocate -l 2097152 /v/$f 2>/dev/null && echo $f; done; grep ' /v ' /proc/mounts"))
                    .startsWith("a\nb\nnodev /v hugetlbfs");
            stage.kubectl.ok("delete pod paged");
            assertThat(stage.onNode("cat " + pool.replace("nr_", "free_"))).isEqualTo("4");
        } finally {
            stage.onNode("echo 0 > " + pool);
        }
    }

    @Test
    void a_checkpoint_has_the_containers_memory_and_the_container_runs_on() {
        assumeTrue(
                stage.cluster.onNode().run("sh", "-c", "criu check").exit() == 0,
                "there is no criu that knows this kernel");
        stage.pod("frozen", RegistryTestCluster.DEMO, "", "");
        stage.runs("frozen");

        String archive = Json.parse(stage.kubectl.ok(
                        "create --raw /api/v1/nodes/node-a/proxy/checkpoint/default/frozen/main -f /dev/null"))
                .at("/items/0")
                .asString();

        assertThat(stage.onNode("tar tf " + archive)).contains("checkpoint/pages-1.img", "spec.dump");
        assertThat(stage.in("frozen", "echo here")).isEqualTo("here");
        assertThat(stage.field("frozen", ".status.containerStatuses[0].restartCount"))
                .isEqualTo("0");
    }

    @Test
    void a_command_that_leaves_its_input_unread_ends_with_its_own_status() {
        stage.pod("deaf", RegistryTestCluster.DEMO, "", "");
        stage.runs("deaf");

        Shell.Result exec = stage.kubectl.withInput(
                "x".repeat(32 << 20), "exec", "-i", "deaf", "--", "sh", "-c", "sleep 1; echo enough; exit 7");

        assertThat(exec.exit()).as(exec.err()).isEqualTo(7);
        assertThat(exec.out()).isEqualTo("enough\n");
    }

    @Test
    void sysctls_are_the_safe_and_the_allowed_ones() {
        stage.pod(
                "tuned",
                RegistryTestCluster.DEMO,
                "",
                "securityContext: {sysctls: [{name: net/ipv4/tcp_fin_timeout, value: '17'}, {name: kernel.msgmax, value: '4711'}]}");
        stage.pod(
                "reckless",
                RegistryTestCluster.DEMO,
                "",
                "securityContext: {sysctls: [{name: net.core.somaxconn, value: '9'}]}");

        stage.isRefused("reckless", "SysctlForbidden", "net.core.somaxconn", "allowed-unsafe-sysctls");
        stage.runs("tuned");
        assertThat(stage.in("tuned", "cat /proc/sys/net/ipv4/tcp_fin_timeout /proc/sys/kernel/msgmax | xargs"))
                .isEqualTo("17 4711");
    }

    @Test
    void a_container_has_no_swap_also_after_it_has_grown() {
        String swap =
                "cd /sys/fs/cgroup; cat memory.swap.max || echo $(($(cat memory/memory.memsw.limit_in_bytes) - $(cat memory/memory.limit_in_bytes)))";
        stage.pod(
                "bounded",
                RegistryTestCluster.DEMO,
                "resources: {requests: {memory: 20Mi}, limits: {memory: 40Mi}}",
                "");
        stage.runs("bounded");

        stage.kubectl.ok(
                "patch pod bounded --subresource=resize -p {\"spec\":{\"containers\":[{\"name\":\"main\",\"resources\":{\"limits\":{\"memory\":\"80Mi\"}}}]}}");

        eventually(() -> assertThat(
                        stage.in("bounded", "cd /sys/fs/cgroup; cat memory.max || cat memory/memory.limit_in_bytes"))
                .isEqualTo("" + (80 << 20)));
        assertThat(stage.in("bounded", swap)).isEqualTo("0");
    }

    @Test
    void a_secret_that_is_no_text_starts_its_container_and_one_with_a_zero_byte_is_named() {
        stage.kubectl.apply(
                "---\n{apiVersion: v1, kind: Secret, metadata: {name: keys}, data: {odd: Yf9i, zero: YQBi}}");
        String from =
                "env: [{name: KEY, valueFrom: {secretKeyRef: {name: keys, key: %s}}}, {name: BOTH, value: 'é$(KEY)'}]";
        stage.pod("odd", RegistryTestCluster.DEMO, from.formatted("odd"), "");
        stage.pod("zero", RegistryTestCluster.DEMO, from.formatted("zero"), "");

        stage.runs("odd");
        // containerd hands it to runc in JSON, which has U+FFFD for such a byte
        assertThat(stage.in("odd", "printf %s \"$BOTH\" | xxd -p")).matches("c3a961(ff|efbfbd)62");
        eventually(() -> assertThat(stage.events("zero")).contains("variable KEY contains a NUL byte"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void a_runtime_without_events_that_wants_slices_runs_pods_and_nothing_of_them_stays() throws IOException {
        stage.cluster.nakhoda("down").orFail();
        Shell node = stage.cluster.onNode();
        Map<String, String> trusting = new HashMap<>(node.environment());
        trusting.put("SSL_CERT_FILE", stage.folder.resolve("ca.crt").toString());
        trusting.put("NO_PROXY", RegistryTestCluster.ADDRESS);
        ExternalContainerd runtime = stage.closing(ExternalContainerd.start(
                new Shell(node.prefix(), trusting, node.directory()),
                stage.folder.resolve("containerd"),
                stage.cluster.data().resolve("cni/net.d")));
        for (String bundled : List.of("pause-latest", "nakhoda-demo-1")) {
            runtime.importImage(
                    TestCluster.HOME.resolve("src/dist/target/nakhoda/images/localhost-" + bundled + ".tar"));
        }
        Path socket = stage.folder.resolve("crio.sock");
        stage.closing(new CriOProxy(socket, runtime.socket()));
        stage.up(List.of("--cri-socket", socket.toString()));
        secret("crio", "bob", TestRegistry.PASSWORD);
        String image = stage.push(stage.closed, "through");

        stage.pod(
                "listed",
                RegistryTestCluster.DEMO,
                "resources: {limits: {memory: 64Mi}}, volumeMounts: [{name: v, mountPath: /v}]",
                "hostUsers: false, imagePullSecrets: [{name: crio}], volumes: [{name: v, image: {reference: \"" + image
                        + "\"}}]");
        stage.runs("listed");
        stage.pod("unlisted", image, "", "");

        assertThat(ofNode(".nodeInfo.containerRuntimeVersion")).isEqualTo("cri-o://1.36.0");
        assertThat(stage.in("listed", "cat /v/about/name")).isEqualTo("through");
        assertThat(firstId("listed")).isPositive();
        assertThat(stage.kubectl.ok("logs listed")).isEqualTo("begun\n");
        String slices = "find /sys/fs/cgroup/ -maxdepth 2 -name " + RegistryTestCluster.GROUP
                + ".slice | xargs -I@ find @ -name '" + RegistryTestCluster.GROUP + "-kubepods-burstable-pod*.slice'";
        assertThat(stage.onNode(slices))
                .contains(stage.field("listed", ".metadata.uid").replace('-', '_'));
        restartContainer("listed");
        stage.waits("unlisted", NOT_PULLED);

        stage.cluster.nakhoda("down").orFail();
        assertThat(runtime.containers()).isEmpty();
        assertThat(stage.onNode("find /sys/fs/cgroup -maxdepth 2 -name '" + RegistryTestCluster.GROUP + ".slice'"))
                .isEmpty();
        assertThat(Files.readString(Path.of("/proc/self/mounts"))).doesNotContain(stage.folder.toString());
    }
}
