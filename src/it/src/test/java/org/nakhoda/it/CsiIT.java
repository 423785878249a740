package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;
import static org.nakhoda.it.cluster.Eventually.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import tools.jackson.databind.JsonNode;

/**
 * Volumes of a CSI driver, from its registration to the node's end. The provisioner, the resizer and the registrar are Kubernetes'
 * own; the driver, which makes loop devices, and the attacher are those of {@code src/it/storage}. Each test goes on from the last.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CsiIT {
    private TestCluster cluster;
    private Kubectl kubectl;
    private Path kubelet;
    private LoopDriver loop;
    private String driver;

    @BeforeAll
    void aNodeWithADriver() throws IOException {
        cluster = TestCluster.prepare("nakhoda-it-storage", "172.31.241.1");
        kubelet = cluster.data().resolve("node/kubelet");
        loop = new LoopDriver(cluster);
        driver = loop.manifest();
        cluster.nakhoda("up", "--cgroup-root", "storage").orFail();
        kubectl = cluster.kubectl();
        eventually(() -> kubectl.apply(driver));
    }

    @AfterAll
    void itGoes() {
        if (cluster != null) {
            loop.removeDisks();
            cluster.close();
        }
    }

    private void claim(String name, String mode, String volumeMode) {
        kubectl.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s}
                spec: {storageClassName: loop, accessModes: [%s], volumeMode: %s, resources: {requests: {storage: 16Mi}}}
                """.formatted(name, mode, volumeMode));
    }

    /** @param use of the volume {@code v} by the container */
    private void pod(String name, String use, String volume, String spec) {
        kubectl.apply(Manifests.pod("default", name, "Always", "sleep 100000", """
                    %s
                  volumes: [{name: v, %s}]
                  %s
                """.formatted(use, volume, spec)));
    }

    private void mounting(String name, String volume, String spec) {
        pod(name, "volumeMounts: [{name: v, mountPath: /v}]", volume, spec);
    }

    private static String claimed(String claim) {
        return "persistentVolumeClaim: {claimName: " + claim + "}";
    }

    private void runs(String pod) {
        eventually(() -> assertThat(get("pod/" + pod, ".status.containerStatuses[0].ready"))
                .as(() -> events(pod))
                .isEqualTo("true"));
    }

    private Shell.Result in(String pod, String script) {
        return kubectl.run("exec", pod, "--", "sh", "-c", script);
    }

    private String get(String object, String path) {
        return kubectl.ok("get %s -o jsonpath={%s}", object, path);
    }

    private String events(String pod) {
        return kubectl.ok("get events --field-selector involvedObject.name=%s -o jsonpath={..message}", pod);
    }

    private String volumeOf(String claim) {
        return get("pvc/" + claim, ".spec.volumeName");
    }

    /** The requests of one kind about a volume that the driver has carried out. */
    private List<JsonNode> calls(String call, String volume) {
        String prefix = call + " OK ";
        return kubectl.ok("logs -n driver driver -c driver")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> Json.parse(line.substring(prefix.length())))
                .filter(request -> request.path("volumeId").asString().equals(volume))
                .toList();
    }

    private List<String> mounts() {
        return cluster.onNode()
                .run("findmnt", "--list", "--noheadings", "--output=TARGET")
                .orFail()
                .lines()
                .filter(point -> point.startsWith(kubelet.toString()))
                .toList();
    }

    /** Gives the pod a turn now, which it would have within a minute. */
    private void touch(String pod) {
        kubectl.ok("annotate --overwrite pod %s touched=%s", pod, UUID.randomUUID());
    }

    private void signalAgent(String signal) {
        cluster.onNode()
                .run("kill", signal, Long.toString(cluster.pid("run/node.pid")))
                .orFail();
    }

    private void hasLeftTheNode(String volume) {
        eventually(() -> {
            assertThat(get("node/node-a", ".status")).doesNotContain(volume);
            assertThat(kubectl.ok("get volumeattachments")).doesNotContain(volume);
            assertThat(cluster.onNode().run("losetup", "--list").orFail()).doesNotContain(volume);
        });
        String digest = new CsiVolumeId("", volume).handleDigest();
        assertThat(cluster.onNode().run("find", kubelet.toString()).orFail()).doesNotContain(volume, digest);
    }

    @Test
    @Order(1)
    void the_driver_is_listed_with_its_id_topology_and_limit() {
        eventually(() -> assertThat(get("csinode/node-a", ".spec.drivers[0]"))
                .isEqualTo("{\"allocatable\":{\"count\":6},\"name\":\"loop.nakhoda.org\",\"nodeID\":\"machine-1\","
                        + "\"topologyKeys\":[\"loop.nakhoda.org/rack\"]}"));

        assertThat(get("csinode/node-a", ".metadata.ownerReferences[0].uid"))
                .isEqualTo(get("node/node-a", ".metadata.uid"));
        assertThat(kubectl.ok("get nodes -l loop.nakhoda.org/rack=r1 -o name")).contains("node-a");
        assertThat(get("node/node-a", ".metadata.annotations.csi\\.volume\\.kubernetes\\.io/nodeid"))
                .isEqualTo("{\"loop.nakhoda.org\":\"machine-1\"}");
    }

    @Test
    @Order(2)
    void a_claim_is_made_attached_staged_once_and_published_for_each_pod() {
        claim("data", "ReadWriteOnce", "Filesystem");
        mounting("writer", claimed("data"), "securityContext: {runAsUser: 1000, fsGroup: 2000}");
        mounting("reader", "persistentVolumeClaim: {claimName: data, readOnly: true}", "");
        runs("writer");
        runs("reader");
        String volume = volumeOf("data");

        assertThat(in("writer", "echo kept > /v/file && stat -c %g /v/file && grep ' /v ' /proc/mounts")
                        .orFail())
                .startsWith("2000")
                .contains("/dev/loop", "ext4", "commit=77");
        assertThat(in("reader", "cat /v/file; touch /v/other").all()).contains("kept", "Read-only file system");
        String unique = "kubernetes.io/csi/loop.nakhoda.org^" + volume;
        assertThat(get("node/node-a", ".status.volumesInUse[*]")).isEqualTo(unique);
        assertThat(get("node/node-a", ".status.volumesAttached[*].name")).isEqualTo(unique);
        assertThat(calls("NodeStageVolume", volume)).singleElement().satisfies(stage -> {
            assertThat(stage.at("/secrets/password").asString()).isEqualTo("of-the-array");
            assertThat(stage.at("/volumeCapability/accessMode/mode").asString()).isEqualTo("SINGLE_NODE_MULTI_WRITER");
        });
        assertThat(calls("NodePublishVolume", volume))
                .extracting(publish -> publish.at("/volumeContext/csi.storage.k8s.io~1pod.name")
                                .asString() + " " + publish.path("readonly").asBoolean(false))
                .containsOnly("writer false", "reader true");
    }

    @Test
    @Order(3)
    void a_raw_device_is_in_the_container_and_grows_under_it() {
        claim("raw", "ReadWriteOnce", "Block");
        pod("raw", "volumeDevices: [{name: v, devicePath: /dev/disk}]", claimed("raw"), "");
        mounting("mistaken", claimed("raw"), "");
        runs("raw");
        assertThat(in("raw", "test -b /dev/disk && echo -n bare > /dev/disk && head -c 4 /dev/disk")
                        .orFail())
                .isEqualTo("bare");
        String debugger = """
                {"spec": {"ephemeralContainers": [{"name": "debugger", "image": "%s", "command": ["head", "-c4", "/dev/same"],
                  "volumeDevices": [{"name": "v", "devicePath": "/dev/same"}]}]}}""".formatted(Manifests.IMAGE);
        kubectl.run("patch", "pod", "raw", "--subresource=ephemeralcontainers", "-p", debugger)
                .orFail();
        eventually(() -> assertThat(kubectl.ok("logs raw -c debugger")).startsWith("bare"));
        eventually(() -> assertThat(get("pod/mistaken", ".status.containerStatuses[0].state.waiting.message"))
                .contains("has volumeMode Block, but is specified in volumeMounts"));
        kubectl.ok("delete pod mistaken");

        kubectl.ok("patch pvc raw -p %s", "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"32Mi\"}}}}");

        eventually(() -> {
            touch("raw");
            assertThat(get("pvc/raw", ".status.capacity.storage")).isEqualTo("32Mi");
        });
        assertThat(get("pvc/raw", ".status")).doesNotContain("conditions", "allocatedResourceStatuses");
        assertThat(in("raw", "cat /dev/disk | wc -c").orFail().strip()).isEqualTo(Integer.toString(32 << 20));
        String volume = volumeOf("raw");
        assertThat(calls("NodeExpandVolume", volume)
                        .get(0)
                        .at("/secrets/password")
                        .asString())
                .isEqualTo("of-the-array");
        kubectl.ok("delete pod raw");
        hasLeftTheNode(volume);
    }

    @Test
    @Order(4)
    void an_inline_volume_gets_the_pods_secret_and_token_and_is_published_again() {
        String volume = "csi: {driver: loop.nakhoda.org, nodePublishSecretRef: {name: key}}";
        mounting("inline", volume, "");
        eventually(() ->
                assertThat(events("inline")).contains("secret \"default/key\" of nodePublishSecretRef not found"));
        kubectl.ok("create secret generic key --from-literal word=first");
        runs("inline");
        assertThat(in("inline", "cat /v/word").orFail()).isEqualTo("first");
        JsonNode token = Json.parse(in("inline", "cat /v/serviceAccount.tokens").orFail())
                .path("vault");
        String review =
                "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {audiences: [vault], token: %s}}";
        assertThat(kubectl.withInput(
                                "---\n" + review.formatted(token.path("token").asString()),
                                "create",
                                "-f",
                                "-",
                                "-o",
                                "jsonpath={.status.user}")
                        .orFail())
                .contains("system:serviceaccount:default:default", "inline");
        assertThat(Instant.parse(token.path("expirationTimestamp").asString())).isInTheFuture();

        kubectl.ok("patch secret key -p %s", "{\"stringData\":{\"word\":\"second\"}}");

        eventually(() -> {
            touch("inline");
            assertThat(in("inline", "cat /v/word").orFail()).isEqualTo("second");
        });
        String uid = get("pod/inline", ".metadata.uid");
        kubectl.ok("delete pod inline");
        assertThat(kubelet.resolve("pods/" + uid)).doesNotExist();
    }

    @Test
    @Order(5)
    void a_volume_for_one_pod_goes_to_the_next_when_the_first_is_gone() {
        claim("sole", "ReadWriteOncePod", "Filesystem");
        mounting("first", claimed("sole"), "");
        runs("first");
        mounting("second", claimed("sole"), "nodeName: node-a");
        eventually(() -> assertThat(events("second")).contains("ReadWriteOncePod access mode and is already in use"));

        kubectl.ok("delete pod first");

        runs("second");
    }

    @Test
    @Order(6)
    void the_nodes_figures_have_what_the_driver_measures() {
        eventually(() -> assertThat(kubectl.ok("get --raw /api/v1/nodes/node-a/proxy/metrics")
                        .lines()
                        .filter(line ->
                                line.startsWith("kubelet_volume_stats_capacity_bytes{") && line.contains("\"data\""))
                        .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))))
                .containsExactly((double) (16 << 20)));
    }

    @Test
    @Order(7)
    void a_pod_that_is_deleted_while_agent_and_driver_are_dead_is_unmounted_and_the_others_run_on() {
        String volume = volumeOf("sole");
        String container = get("pod/writer", ".status.containerStatuses[0].containerID");
        kubectl.call("exec -n driver driver -c driver -- kill -ABRT 1");
        signalAgent("-STOP");
        kubectl.ok("delete pod second --force --grace-period=0");

        signalAgent("-KILL");

        hasLeftTheNode(volume);
        assertThat(calls("NodeUnstageVolume", volume)).isNotEmpty();
        assertThat(get("pod/writer", ".status.containerStatuses[0].containerID"))
                .isEqualTo(container);
        assertThat(in("writer", "cat /v/file").orFail()).contains("kept");
    }

    @Test
    @Order(8)
    void a_deleted_claim_takes_its_disk_along() {
        Path disk = loop.disks().resolve(volumeOf("sole"));
        assertThat(disk).exists();

        kubectl.ok("delete pvc sole");

        eventually(() -> assertThat(disk).doesNotExist());
    }

    @Test
    @Order(9)
    void a_pod_stays_until_its_driver_is_back_to_unmount() {
        kubectl.ok("delete pod -n driver driver");
        eventually(() -> assertThat(get("csinode/node-a", ".spec")).doesNotContain("loop"));

        kubectl.ok("delete pod reader --wait=false");
        eventually(() -> assertThat(events("reader")).contains("not found in the list of registered CSI drivers"));
        assertThat(get("pod/reader", ".metadata.name")).isEqualTo("reader");
        kubectl.apply(driver);

        eventually(() -> assertThat(kubectl.ok("get pods -o name")).doesNotContain("reader"));
        assertThat(calls("NodeUnstageVolume", volumeOf("data"))).isEmpty();
    }

    @Test
    @Order(10)
    void a_dead_node_that_is_out_of_service_loses_its_volume_and_unmounts_when_it_is_back() {
        String volume = volumeOf("data");
        signalAgent("-STOP");
        try {
            kubectl.ok("taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");

            eventually(() -> assertThat(kubectl.ok("get volumeattachments")).doesNotContain(volume));
            assertThat(get("node/node-a", ".status.volumesAttached")).isEmpty();
            assertThat(get("node/node-a", ".status.volumesInUse")).contains(volume);
        } finally {
            signalAgent("-KILL");
        }

        hasLeftTheNode(volume);
        kubectl.ok("taint node node-a node.kubernetes.io/out-of-service-");
        mounting("heir", claimed("data"), "");
        runs("heir");
        assertThat(in("heir", "cat /v/file").orFail()).contains("kept");
    }

    @Test
    @Order(11)
    void a_volume_whose_mounts_are_lost_as_by_a_reboot_is_staged_and_published_again() {
        List<String> before =
                mounts().stream().filter(point -> point.endsWith("mount")).toList();
        assertThat(before).hasSize(2);
        before.forEach(point -> cluster.onNode().run("umount", point).orFail());

        touch("heir");

        eventually(() -> assertThat(mounts()).containsAll(before));
    }

    @Test
    @Order(12)
    void a_pod_for_whose_volume_there_is_no_slot_after_all_fails_and_the_nodes_limit_is_corrected() throws IOException {
        kubectl.ok(
                "patch csidriver loop.nakhoda.org -p %s", "{\"spec\":{\"nodeAllocatableUpdatePeriodSeconds\":3600}}");
        Files.createFile(loop.disks().resolve("full"));
        claim("late", "ReadWriteOnce", "Filesystem");

        mounting("late", claimed("late"), "");

        within(Duration.ofMinutes(6), () -> assertThat(get("pod/late", ".status['phase','reason','message']"))
                .startsWith("Failed VolumeAttachmentLimitExceeded")
                .endsWith("all slots are taken"));
        assertThat(get("csinode/node-a", ".spec.drivers[0].allocatable.count")).isEqualTo("1");
        hasLeftTheNode(volumeOf("late"));
    }

    @Test
    @Order(13)
    void taking_the_node_down_has_the_driver_unmount_and_leaves_the_data() {
        Path disk = loop.disks().resolve(volumeOf("data"));
        in("heir", "echo last words > /v/file").orFail();
        assertThat(mounts()).anyMatch(point -> point.endsWith("/globalmount"));

        cluster.nakhoda("down").orFail();

        assertThat(mounts()).isEmpty();
        assertThat(cluster.data().resolve("node/csi")).isEmptyDirectory();

        assertThat(cluster.onNode()
                        .run("debugfs", "-R", "cat /file", disk.toString())
                        .orFail())
                .contains("last words");
    }
}
