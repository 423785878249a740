package org.nakhoda.node.cgroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.spec.PodFixtures;

class PodCgroupLimitsTest {
    @ParameterizedTest(name = "requests {0}, limits {1}: {2}")
    @CsvSource(
            delimiter = '|',
            nullValues = "-",
            value = {
                "-               | -               | BEST_EFFORT | 2   | 0     | 0",
                "cpu=0           | -               | BEST_EFFORT | 2   | 0     | 0",
                "cpu=250m        | -               | BURSTABLE   | 256 | 0     | 0",
                "memory=1Mi      | memory=2Mi      | BURSTABLE   | 2   | 0     | 2097152",
                "cpu=1,memory=1G | cpu=1,memory=1G | GUARANTEED  | 1024 | 100000 | 1000000000",
                "cpu=1,memory=1G | cpu=2,memory=1G | BURSTABLE   | 1024 | 200000 | 1000000000",
                "cpu=1           | cpu=1000m       | BURSTABLE   | 1024 | 100000 | 0",
            })
    void aPodsTierAndLimitsFollowFromItsContainers(
            String requests, String limits, QosClass qos, long shares, long quota, long memory) {
        Pod pod = PodFixtures.pod(PodFixtures.using("a", requests, limits));

        assertThat(PodResourceRequirements.of(pod).qosClass()).isEqualTo(qos);
        assertThat(PodCgroupLimits.of(pod)).isEqualTo(new PodCgroupLimits(shares, quota, memory));
    }

    @Test
    void aPodWithLimitsOfItsOwnHasThemAroundAllOfItsContainers() {
        Pod pod = PodFixtures.withResources(
                PodFixtures.pod(PodFixtures.using("a", "cpu=100m", "cpu=1"), PodFixtures.container("b")),
                "cpu=500m,memory=1Gi",
                "cpu=2,memory=1Gi");

        assertThat(PodCgroupLimits.of(pod)).isEqualTo(new PodCgroupLimits(512, 200_000, 1L << 30));
    }

    @Test
    void groupsOfVersionOneAreMadeLimitedAndRemovedInEveryHierarchy(@TempDir Path root) throws Exception {
        Path cpu = Files.createDirectory(root.resolve("cpu"));
        Files.createDirectory(root.resolve("freezer"));
        Files.createSymbolicLink(root.resolve("cpuacct"), cpu);
        PodCgroups groups = new PodCgroups(root, "", false);
        Path group = Files.createDirectories(cpu.resolve("kubepods/burstable/poduid-1"));
        Files.createFile(group.resolve("cpu.shares"));
        Files.createDirectories(root.resolve("freezer/kubepods/burstable/poduid-1/container"));

        groups.ensure("uid-1", QosClass.BURSTABLE, new PodCgroupLimits(256, 0, 0));

        assertThat(group.resolve("cpu.shares")).hasContent("256");
        assertThat(groups.parent("uid-1", QosClass.BURSTABLE)).isEqualTo("/kubepods/burstable/poduid-1");
        assertThat(groups.parent("uid-1", QosClass.GUARANTEED)).isEqualTo("/kubepods/poduid-1");

        Files.delete(group.resolve("cpu.shares"));
        groups.remove("uid-1");

        assertThat(root.resolve("freezer/kubepods/burstable/poduid-1")).doesNotExist();
        assertThat(group).doesNotExist();
    }

    @Test
    void underSystemdAGroupIsASlice(@TempDir Path root) {
        PodCgroups groups = new PodCgroups(root, "", true);

        assertThat(groups.parent("a-b", QosClass.BEST_EFFORT)).isEqualTo("kubepods-besteffort-poda_b.slice");
        assertThat(groups.parent("a-b", QosClass.GUARANTEED)).isEqualTo("kubepods-poda_b.slice");
    }

    @Test
    void systemdIsToldWholePercentsAndThatALimitIsGone() {
        assertThat(new SystemdSlices(true).properties(new PodCgroupLimits(1024, 50_500, 4096)))
                .containsExactly("CPUWeight=39", "CPUQuota=51%", "MemoryMax=4096");
        assertThat(new SystemdSlices(false).properties(new PodCgroupLimits(1024, 0, 0)))
                .containsExactly("CPUShares=1024", "CPUQuota=", "MemoryLimit=infinity");
    }

    @Test
    void severalNodesOfOneMachineHaveGroupsOfTheirOwn(@TempDir Path root) {
        PodCgroups plain = new PodCgroups(root, "node2", false);
        PodCgroups slices = new PodCgroups(root, "node2", true);

        assertThat(plain.parent("a", QosClass.BURSTABLE)).isEqualTo("/node2/kubepods/burstable/poda");
        assertThat(plain.tiers()).startsWith("/node2/kubepods", "/node2/kubepods/burstable");
        assertThat(slices.parent("a", QosClass.BURSTABLE)).isEqualTo("node2-kubepods-burstable-poda.slice");
        assertThat(slices.group("a", QosClass.GUARANTEED))
                .isEqualTo("/node2.slice/node2-kubepods.slice/node2-kubepods-poda.slice");
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "1024, 39", "262144, 10000"})
    void sharesOfVersionOneHaveAWeightInVersionTwo(long shares, long weight) {
        assertThat(CpuShareConversions.weight(shares)).isEqualTo(weight);
    }
}
