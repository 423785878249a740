package org.nakhoda.dist.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.process.HostCommand;

class KernelFeaturesTest {
    @Test
    void overlaysAreTriedOnTheDataDirectorysFileSystem(@TempDir Path disk) throws Exception {
        assumeTrue(
                HostCommand.attempt("mount", "-t", "tmpfs", "disk", disk.toString())
                        .ok(),
                "needs root");
        try {
            assertThat(KernelFeatures.layersFault(disk.resolve("data/containerd")))
                    .isEmpty();
            assertThat(disk).isEmptyDirectory();

            // an overlay cannot be another's upper directory, as NFS cannot
            HostCommand.run(
                    "sh",
                    "-c",
                    "cd \"$0\" && mkdir l u w m && mount -t overlay o -o lowerdir=l,upperdir=u,workdir=w m",
                    disk.toString());
            assertThat(KernelFeatures.layersFault(disk.resolve("m/data")))
                    .get()
                    .asString()
                    .contains("--data-dir");
        } finally {
            HostCommand.run("umount", "--recursive", disk.toString());
        }
    }

    @TempDir
    Path groups;

    @Test
    void aFeatureThatCannotBeUsedIsNamedWithTheReason() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root may make namespaces");

        assertThat(KernelFeatures.lacks(List.of(
                        new KernelFeatures.Feature("loopback", "ip link set lo up"),
                        new KernelFeatures.Feature("a warp drive", "echo no dilithium; exit 3"))))
                .singleElement()
                .asString()
                .contains("the kernel feature a warp drive is missing", "no dilithium");
    }

    @Test
    void controlGroupsOfBothVersionsAreKnown() throws IOException {
        for (String controller : List.of("cpu", "memory", "pids")) {
            Files.createDirectory(groups.resolve(controller));
        }
        assertThat(KernelFeatures.controlGroups(groups)).isEmpty();

        Files.writeString(groups.resolve("cgroup.controllers"), "cpuset cpu io memory hugetlb pids\n");
        assertThat(KernelFeatures.controlGroups(groups)).isEmpty();
    }

    @Test
    void aMemoryControllerThatIsSwitchedOffIsNamed() throws IOException {
        Files.writeString(groups.resolve("cgroup.controllers"), "cpuset cpu io pids\n");

        assertThat(KernelFeatures.controlGroups(groups)).hasValueSatisfying(fault -> assertThat(fault)
                .contains("no cgroup controller for memory;", "cgroup_enable"));
    }

    @Test
    void aMachineWithoutControlGroupsIsToldSo() throws IOException {
        assertThat(KernelFeatures.controlGroups(groups))
                .hasValueSatisfying(fault -> assertThat(fault).contains("no cgroups are mounted"));
    }
}
