package org.nakhoda.it.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

/** What the kernel has of pods' requests and limits where control groups are of version 2, and systemd's. */
class CgroupsIT extends GuestTestBase {
    private static final String ALL = "/sys/fs/cgroup/kubepods.slice";
    private static final String BURSTABLE = ALL + "/kubepods-burstable.slice";
    private static final String BEST_EFFORT = ALL + "/kubepods-besteffort.slice";
    private static final long MIB = 1 << 20;

    @BeforeAll
    void pods() {
        apply(
                pod("fixed", IDLE, "    resources: {limits: {cpu: 250m, memory: 64Mi}}\n"),
                pod(
                        "elastic",
                        IDLE,
                        "    resources: {requests: {cpu: 125m, memory: 20Mi}, limits: {cpu: 505m, memory: 48Mi}}\n"),
                pod(
                        "whole",
                        IDLE,
                        "  resources: {requests: {cpu: 375m, memory: 20Mi}, limits: {cpu: 600m, memory: 80Mi}}\n"),
                pod("modest", IDLE, ""));
        awaitRunning("fixed", "elastic", "whole", "modest");
    }

    private String group(String pod) {
        return Guest.sh("find " + ALL + " -name '*" + uid(pod) + ".slice' | grep .");
    }

    private String uid(String pod) {
        return field(pod, ".metadata.uid").replace('-', '_');
    }

    /** Weight, microseconds of a processor in each tenth of a second, and bytes. */
    private static String limits(String group) {
        return Guest.sh("cd " + group + "; cut -d' ' -f1 cpu.weight cpu.max memory.max | xargs");
    }

    private void allAreLimited() {
        assertThat(limits(ALL)).isEqualTo("39 max " + Guest.MEMORY_OF_PODS);
        assertThat(limits(BURSTABLE)).isEqualTo("20 max max");
        assertThat(limits(BEST_EFFORT)).isEqualTo("1 max max");
        assertThat(limits(group("fixed"))).isEqualTo("10 25000 " + 64 * MIB);
        // systemd remembers whole percents
        assertThat(limits(group("elastic"))).isEqualTo("5 51000 " + 48 * MIB);
        assertThat(limits(group("whole"))).isEqualTo("15 60000 " + 80 * MIB);
        assertThat(limits(group("modest"))).isEqualTo("1 max max");
    }

    private static void reload() {
        // the second is answered when systemd has written its groups anew
        Guest.sh("systemctl daemon-reload; systemctl daemon-reload");
    }

    @Test
    @Order(1)
    void pods_and_tiers_have_their_weights_and_limits_as_soon_as_they_run() {
        allAreLimited();
        assertThat(ofNode(".status.allocatable['cpu','memory']")).isEqualTo("1 500Mi");
    }

    @Test
    @Order(2)
    void they_keep_them_when_systemd_reloads_and_no_agent_is_there_to_mend_it() {
        String agent = Guest.sh("head -1 /var/lib/nakhoda/run/node.pid");
        String groups =
                "find " + ALL + " -maxdepth 2 -name '*.slice' -exec grep -H . {}/cpu.weight {}/memory.max ';' | sort";
        String before = Guest.sh(groups);
        // in one go, for a node that is silent for long is taken for lost
        String after = Guest.sh(
                "trap 'kill -CONT %1$s' EXIT; kill -STOP %1$s; systemctl daemon-reload; %2$s".formatted(agent, groups));

        assertThat(after).isEqualTo(before);
        allAreLimited();
    }

    @Test
    @Order(3)
    void the_summary_has_the_kernels_figures() {
        in("elastic", "head -c 20971520 /dev/zero > /dev/shm/held");
        eventually(() -> {
            JsonNode summary = Json.parse(page("stats/summary"));
            JsonNode pod = summary.path("pods")
                    .valueStream()
                    .filter(one -> one.at("/podRef/name").asString().equals("elastic"))
                    .findFirst()
                    .orElseThrow();
            for (JsonNode figures : List.of(pod, pod.at("/containers/0"))) {
                assertThat(figures.at("/memory/workingSetBytes").asLong()).isBetween(20 * MIB, 48 * MIB);
                assertThat(figures.at("/memory/availableBytes").asLong()).isBetween(1L, 28 * MIB);
                assertThat(figures.at("/cpu/usageCoreNanoSeconds").asLong()).isPositive();
                assertThat(figures.at("/cpu/psi/some/total").asLong()).isPositive();
            }
            assertThat(pod.at("/process_stats/process_count").asLong()).isPositive();
            assertThat(pod.at("/network/interfaces/0/name").asString()).isEqualTo("eth0");
            assertThat(summary.at("/node/memory/workingSetBytes").asLong()).isBetween(100 * MIB, 2048 * MIB);
            assertThat(summary.at("/node/cpu/usageNanoCores").asLong()).isPositive();
            assertThat(summary.at("/node/systemContainers").findValuesAsString("name"))
                    .contains("kubelet", "pods");
        });
        assertThat(page("metrics/resource")).containsPattern("container_memory_working_set_bytes\\{.*pod=\"elastic\"");
        in("elastic", "rm /dev/shm/held");
    }

    private void resize(String pod, String spec) {
        ok("patch pod %s --subresource=resize -p {\"spec\":%s}", pod, spec.replace('\'', '"'));
    }

    @Test
    @Order(4)
    void a_container_and_a_whole_pod_are_resized_in_place_and_their_tier_follows() {
        resize(
                "elastic",
                "{'containers':[{'name':'main','resources':{'requests':{'cpu':'250m'},'limits':{'cpu':'700m','memory':'40Mi'}}}]}");
        resize("whole", "{'resources':{'limits':{'cpu':'400m','memory':'96Mi'}}}");
        Runnable resized = () -> {
            assertThat(limits(group("elastic"))).isEqualTo("10 70000 " + 40 * MIB);
            assertThat(limits(group("whole"))).isEqualTo("15 40000 " + 96 * MIB);
            assertThat(limits(BURSTABLE)).isEqualTo("25 max max");
            String own = "cd /sys/fs/cgroup; cat cpu.max memory.max";
            assertThat(in("elastic", own)).isEqualTo("70000 100000\n" + 40 * MIB);
            assertThat(in("whole", own)).isEqualTo("40000 100000\n" + 96 * MIB);
        };
        eventually(resized);
        reload();
        resized.run();
        assertThat(ok("get pods -o jsonpath={..restartCount}")).isEqualTo("0 0 0 0");
    }

    @Test
    @Order(5)
    void a_whole_container_ends_when_one_of_its_processes_is_killed_for_memory_also_after_a_reload() {
        reload();
        eventually(() ->
                assertThat(in("elastic", "cat /sys/fs/cgroup/memory.oom.group")).isEqualTo("1"));
        begin("elastic", "sleep 5; dd if=/dev/zero of=/dev/null bs=100M count=1");

        eventually(() -> assertThat(field("elastic", ".status.phase")).isEqualTo("Failed"));
        assertThat(field("elastic", "..terminated['reason','exitCode']")).isEqualTo("OOMKilled 137");
        eventually(() -> assertThat(limits(BURSTABLE)).isEqualTo("15 max max"));
    }

    @Test
    @Order(7)
    void a_pod_is_held_to_its_huge_pages_also_after_a_reload() {
        try {
            Guest.sh("echo 4 > /proc/sys/vm/nr_hugepages");
            eventually(() -> assertThat(ofNode(".status.allocatable['hugepages-2Mi','memory']"))
                    .isEqualTo("8Mi 492Mi"));
            apply(pod("paged", IDLE, """
                        resources: {limits: {memory: 32Mi, hugepages-2Mi: 4Mi}}
                        volumeMounts: [{name: v, mountPath: /v}]
                      volumes: [{name: v, emptyDir: {medium: HugePages-2Mi}}]
                    """));
            awaitRunning("paged");
            reload();

            assertThat(in("paged", "for f in a b c; do fallocate -l 2097152 /v/$f 2>/dev/null && echo $f; done; true"))
                    .isEqualTo("a\nb");
            ok("delete pod paged");
        } finally {
            Guest.sh("echo 0 > /proc/sys/vm/nr_hugepages");
        }
    }

    @Test
    @Order(6)
    void neither_the_kernel_nor_systemd_keeps_anything_of_pods_that_are_gone() {
        String traces = "{ find " + ALL + " /run/systemd; systemctl list-units --all --plain; } | grep -E '"
                + Stream.of("fixed", "elastic", "whole", "modest")
                        .map(this::uid)
                        .collect(Collectors.joining("|"))
                + "|cri-containerd-.+scope' || true";
        assertThat(Guest.sh(traces)).isNotEmpty();
        ok("delete pods --all --wait=false");

        eventually(() -> assertThat(ok("get pods -o name")).isEmpty());
        eventually(() -> assertThat(Guest.sh(traces)).isEmpty());
        assertThat(limits(BURSTABLE)).isEqualTo("1 max max");
    }
}
