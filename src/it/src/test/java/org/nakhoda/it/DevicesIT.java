package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.Containerd2;
import org.nakhoda.it.cluster.GoTools;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import tools.jackson.databind.JsonNode;

/**
 * A node with Kubernetes' sample device plugin, its test driver of dynamic resources, and the static managers. The tests follow upon
 * each other: pods get their devices and processors, everybody is killed, and the pods end.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DevicesIT {
    private static final String NAME = "nakhoda-it-devices";
    private static final String ADDRESS = "172.31.242.1";
    private static final String GROUP = "devices";
    private static final Path CDI = Path.of("/var/run/cdi");
    private static final String RESOURCE = "example.com/resource";
    private static final String DEVICE = "    resources: {limits: {example.com/resource: 1}}\n";
    private static final String CLAIM = "    resources: {claims: [{name: c}]}\n  resourceClaims: [{name: c, %s}]\n";
    private static final String SHARED = CLAIM.formatted("resourceClaimName: shared");

    private TestCluster cluster;
    private Kubectl kubectl;
    private Path tools;
    private Path kubelet;

    @BeforeAll
    void aNodeWithDrivers() throws IOException {
        assumeTrue(Runtime.getRuntime().availableProcessors() >= 2, "one processor is reserved");
        cluster = TestCluster.prepare(NAME, ADDRESS);
        tools = GoTools.of("devices");
        kubelet = cluster.data().resolve("node/kubelet");
        cluster.nakhoda(("up --cgroup-root " + GROUP + " --cpu-manager static --reserved-cpus 0 --memory-manager static"
                                + " --topology-manager single-numa-node")
                        .split(" "))
                .orFail();
        installDrivers(CDI);
    }

    private void installDrivers(Path cdi) throws IOException {
        kubectl = cluster.kubectl();
        try (InputStream manifest = DevicesIT.class.getResourceAsStream("device-drivers.yaml")) {
            String drivers = new String(manifest.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("TOOLS", tools.toString())
                    .replace("SPECS", cdi.toString())
                    .replace("KUBELET", kubelet.toString());
            eventually(() -> kubectl.apply(drivers));
        }
    }

    @AfterAll
    void itGoes() {
        if (cluster != null) {
            onNode("rm -f /tmp/Dev-[12] " + CDI + "/test-driver.cdi.k8s.io-*; rmdir " + CDI);
            cluster.close();
        }
    }

    private Shell.Result onNode(String script) {
        return cluster.onNode().run("sh", "-c", script);
    }

    private void create(String name, String extra) {
        kubectl.apply(Manifests.pod("default", name, "Always", "sleep 100000", extra));
    }

    private void ready(String pods) {
        kubectl.ok("wait --for=condition=Ready --timeout=120s pod %s", pods);
    }

    private String field(String object, String path) {
        return kubectl.ok("get %s -o jsonpath={%s}", object, path);
    }

    private String in(String pod, String script) {
        return kubectl.run("exec", pod, "-c", "main", "--", "sh", "-c", script)
                .orFail()
                .strip();
    }

    private String events(String pod) {
        return field("events --field-selector involvedObject.name=" + pod, ".items[*].message");
    }

    private Shell.Result podResources(String question) {
        return onNode(tools + "/podresources " + kubelet + "/pod-resources/kubelet.sock " + question);
    }

    private JsonNode holdings(String pod) {
        return Json.parse(podResources("get default " + pod).orFail()).at("/pod_resources/containers/0");
    }

    private String device(String pod) {
        return in(pod, "basename /tmp/Dev-*");
    }

    private String counts() {
        JsonNode status = Json.parse(field("node/node-a", ".status"));
        return status.path("allocatable").path(RESOURCE).asString("") + " of "
                + status.path("capacity").path(RESOURCE).asString("");
    }

    private String health(String pod) {
        return field("pod/" + pod, ".status.containerStatuses[0].allocatedResourcesStatus[0].resources[0].health");
    }

    /** The driver keeps a file for each claim that it has prepared. */
    private long prepared() {
        return onNode("ls " + CDI + "/test-driver.cdi.k8s.io-*").out().lines().count();
    }

    private String slices() {
        return field("resourceslices", ".items[*].spec.driver");
    }

    private String cpus(String pod) {
        return in(pod, "grep Cpus_allowed_list /proc/1/status | cut -f2");
    }

    private String own(String pod, String v1, String v2) {
        return in(pod, "cd /sys/fs/cgroup; cat " + v2 + " 2>/dev/null || cat " + v1);
    }

    private String ofPod(String pod, String v1, String v2) {
        return onNode(
                        "cat $(find /sys/fs/cgroup/%1$s /sys/fs/cgroup/*/%1$s -path '*/pod%2$s/%3$s' -o -path '*/pod%2$s/%4$s') </dev/null"
                                .formatted(GROUP, field("pod/" + pod, ".metadata.uid"), v1, v2))
                .out()
                .strip();
    }

    private void resize(String pod, String spec) {
        kubectl.run("patch", "pod", pod, "--subresource=resize", "-p", "{\"spec\":" + spec.replace('\'', '"') + "}")
                .orFail();
    }

    private void restartContainer(String pod) {
        String before = field("pod/" + pod, ".status.containerStatuses[0].containerID");
        onNode("kill -9 $(cat $(find /sys/fs/cgroup/%1$s /sys/fs/cgroup/pids/%1$s -path '*/%2$s/cgroup.procs'))"
                        .formatted(GROUP, before.replaceFirst(".*/", "")))
                .orFail();
        eventually(() -> assertThat(field("pod/" + pod, ".status.containerStatuses[0].containerID"))
                .isNotEqualTo(before));
        ready(pod);
    }

    @Test
    @Order(1)
    void each_pod_gets_a_device_of_the_plugin_and_shares_it_with_its_init_container() {
        eventually(() -> assertThat(counts()).isEqualTo("2 of 2"));
        create("first", DEVICE + """
                  initContainers:
                  - {name: before, image: '%s', command: [sh, -c, 'basename /tmp/Dev-*'], resources: {limits: {example.com/resource: 1}}}
                """.formatted(Manifests.IMAGE));
        create("second", DEVICE);
        ready("first second");
        create("third", DEVICE);

        assertThat(List.of(device("first"), device("second"))).containsExactlyInAnyOrder("Dev-1", "Dev-2");
        assertThat(kubectl.ok("logs first -c before").strip()).isEqualTo(device("first"));
        assertThat(health("first")).isEqualTo("Healthy");
        assertThat(holdings("second").at("/devices/0/device_ids/0").asString()).isEqualTo(device("second"));
        assertThat(podResources("allocatable").orFail()).contains("Dev-1", "Dev-2", "example.com/resource");
        assertThat(podResources("list").orFail())
                .contains("\"first\"", "\"plugin\"")
                .doesNotContain("\"before\"");
        assertThat(podResources("get default nobody").all()).contains("not found");
    }

    @Test
    @Order(2)
    void claims_are_prepared_whether_shared_or_made_from_a_template_or_for_an_extended_resource() {
        create("one-sharer", SHARED);
        create("other-sharer", SHARED);
        create("templated", CLAIM.formatted("resourceClaimTemplateName: own"));
        create("extended", "    resources: {limits: {example.com/claimed: 1}}\n");
        ready("one-sharer other-sharer templated extended");

        assertThat(in("one-sharer", "env")).contains("claim_shared_one=true", "admin_class=test");
        assertThat(in("other-sharer", "env")).contains("claim_shared_one=true");
        assertThat(in("templated", "env")).contains("claim_templated_c_").doesNotContain("claim_shared");
        assertThat(in("extended", "env")).contains("admin_class=test");
        assertThat(prepared()).isEqualTo(3);
        assertThat(field("pod/templated", ".status.containerStatuses[0].allocatedResourcesStatus[0].name"))
                .isEqualTo("claim:c");
        assertThat(holdings("one-sharer").at("/dynamic_resources/0").toString())
                .contains(
                        "\"claim_name\":\"shared\"", "\"pool_name\":\"node-a\"", "test-driver.cdi.k8s.io/test=claim-");
    }

    @Test
    @Order(3)
    void a_pod_is_resized_as_a_whole_and_a_container_without_limits_with_it() {
        create("whole", "  resources: {requests: {cpu: 100m, memory: 32Mi}, limits: {cpu: 200m, memory: 64Mi}}\n");
        ready("whole");

        resize("whole", "{'resources':{'limits':{'cpu':'400m','memory':'128Mi'}}}");
        eventually(() -> assertThat(field("pod/whole", ".status.resources.limits.memory"))
                .isEqualTo("128Mi"));
        assertThat(own("whole", "memory/memory.limit_in_bytes", "memory.max")).isEqualTo("134217728");
        assertThat(own("whole", "cpu/cpu.cfs_quota_us", "cpu.max")).startsWith("40000");
        assertThat(ofPod("whole", "memory.limit_in_bytes", "memory.max")).isEqualTo("134217728");

        in("whole", "dd if=/dev/zero of=/dev/shm/full bs=1M count=48");
        resize("whole", "{'resources':{'limits':{'cpu':'100m','memory':'40Mi'}}}");
        eventually(() -> assertThat(events("whole")).contains("pod memory limit (41943040) below current usage"));
        in("whole", "rm /dev/shm/full");
        eventually(() -> assertThat(events("whole"))
                .containsPattern("completed: \\S*\"resources\":\\{\"limits\":\\{\"cpu\":\"100m\",\"memory\":\"40Mi\""));
        assertThat(ofPod("whole", "cpu.cfs_quota_us", "cpu.max")).matches("10000( .*)?");
        assertThat(field("pod/whole", ".status.containerStatuses[0].restartCount"))
                .isEqualTo("0");
        kubectl.ok("delete pod whole");
    }

    @Test
    @Order(3)
    void a_pods_limit_does_not_fall_below_what_a_container_that_has_ended_left_in_memory() {
        create("heir", """
                    resources: {requests: {memory: 16Mi}, limits: {memory: 64Mi}}
                  initContainers:
                  - {name: before, image: '%s', command: [dd, if=/dev/zero, of=/dev/shm/full, bs=1M, count=40], resources: {requests: {memory: 16Mi}, limits: {memory: 64Mi}}}
                """.formatted(Manifests.IMAGE));
        ready("heir");

        String smaller = "'resources':{'limits':{'memory':'32Mi'}}";
        resize(
                "heir",
                "{'initContainers':[{'name':'before',%s}],'containers':[{'name':'main',%1$s}]}".formatted(smaller));
        eventually(() -> assertThat(events("heir")).contains("pod memory limit (33554432) below current usage"));
        in("heir", "rm /dev/shm/full");
        eventually(() ->
                assertThat(ofPod("heir", "memory.limit_in_bytes", "memory.max")).isEqualTo("33554432"));
        kubectl.ok("delete pod heir");
    }

    @Test
    @Order(4)
    void a_guaranteed_pod_has_a_processor_to_itself_unthrottled_and_keeps_its_size() {
        String all = cpus("first");
        create("alone", "    resources: {limits: {cpu: 1, memory: 64Mi}}\n");
        ready("alone");

        assertThat(cpus("alone"))
                .matches("[1-9]\\d*")
                .isEqualTo(holdings("alone").at("/cpu_ids/0").asString());
        assertThat(cpus("first")).isNotEqualTo(all).startsWith("0");
        assertThat(own("alone", "cpu/cpu.cfs_quota_us", "cpu.max")).matches("-1|max .*");
        assertThat(ofPod("alone", "cpu.cfs_quota_us", "cpu.max")).matches("-1|max .*");
        assertThat(holdings("alone").at("/memory/0/size").asLong()).isEqualTo(64 << 20);
        assertThat(field("node/node-a", ".status.allocatable.cpu"))
                .isEqualTo(Integer.toString(Runtime.getRuntime().availableProcessors() - 1));

        resize(
                "alone",
                "{'containers':[{'name':'main','resources':{'requests':{'cpu':'500m'},'limits':{'cpu':'500m'}}}]}");
        eventually(() -> assertThat(field("pod/alone", ".status.conditions[?(@.reason==\"Infeasible\")].message"))
                .contains("CPU Manager"));
    }

    @Test
    @Order(5)
    void pods_keep_what_they_have_when_plugin_driver_and_agent_are_killed() {
        String device = device("second");
        String processor = cpus("alone");
        String shared = cpus("first");

        in("plugin", "kill -9 $(pidof sample-device-plugin)");
        in("driver", "kill -9 $(pidof test-driver)");
        eventually(() -> assertThat(counts() + " " + health("second")).isEqualTo("0 of 2 Unknown"));
        onNode("kill -9 " + cluster.pid("run/node.pid")).orFail();
        eventually(() -> podResources("get default second").orFail());
        List.of("second", "alone", "templated").forEach(this::restartContainer);

        assertThat(device("second")).isEqualTo(device);
        assertThat(cpus("alone")).isEqualTo(processor);
        assertThat(cpus("second")).isEqualTo(shared);
        assertThat(in("templated", "env")).contains("claim_templated_c_");
        assertThat(counts()).isEqualTo("0 of 2");
    }

    @Test
    @Order(6)
    void a_driver_that_stays_away_loses_its_slices_and_its_pods_wait_for_it() {
        kubectl.ok("delete pod templated --wait=false");
        eventually(() -> assertThat(slices()).isEmpty());
        assertThat(field("pod/templated", ".metadata.name")).isEqualTo("templated");

        in("driver", "touch /go");
        kubectl.ok("wait --for=delete --timeout=120s pod/templated");
        eventually(() -> assertThat(slices()).isNotEmpty());
    }

    @Test
    @Order(7)
    void what_a_pod_held_is_free_when_it_has_ended() {
        String device = device("second");
        String shared = cpus("first");
        in("plugin", "touch /go");
        kubectl.ok("delete pod second alone one-sharer extended");

        ready("third");
        assertThat(device("third")).isEqualTo(device);
        eventually(() -> assertThat(cpus("first")).isNotEqualTo(shared));
        assertThat(onNode("cat " + cluster.data() + "/node/equipment/claims.json")
                        .orFail())
                .contains("shared")
                .doesNotContain("extended");

        create("latecomer", CLAIM.formatted("resourceClaimTemplateName: own"));
        ready("latecomer");
        long before = prepared();
        kubectl.ok("delete pod latecomer other-sharer");
        assertThat(prepared()).isLessThan(before);
        assertThat(cluster.data().resolve("node/equipment/claims.json")).doesNotExist();
    }

    @Test
    @Order(8)
    void a_plugin_that_runs_registers_with_the_next_agent() {
        long agent = cluster.pid("run/node.pid");
        onNode("kill -9 " + agent).orFail();

        eventually(() -> assertThat(cluster.pid("run/node.pid")).isNotEqualTo(agent));
        eventually(() -> assertThat(podResources("allocatable").orFail()).contains("Dev-1"));
        eventually(() -> assertThat(counts() + " " + health("first")).isEqualTo("2 of 2 Healthy"));
    }

    /** The driver writes into a folder that only the runtime reads. */
    @Test
    @Order(9)
    void containerd_2_is_left_to_look_up_cdi_devices_and_moves_containers_too() throws IOException {
        itGoes();
        cluster = TestCluster.prepare(NAME, ADDRESS, Containerd2.programs());
        cluster.nakhoda("up", "--cgroup-root", GROUP, "--cpu-manager", "static", "--reserved-cpus", "0")
                .orFail();
        installDrivers(cluster.data().resolve("cdi"));
        create("sharer", SHARED);
        ready("sharer");
        assertThat(in("sharer", "env")).contains("claim_shared_one=true");

        String all = cpus("sharer");
        create("alone", "    resources: {limits: {cpu: 1, memory: 64Mi}}\n");
        ready("alone");
        assertThat(cpus("sharer")).isNotEqualTo(all);
    }
}
