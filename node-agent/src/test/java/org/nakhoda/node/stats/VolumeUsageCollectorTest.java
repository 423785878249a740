package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.spec.PodFixtures;
import org.nakhoda.node.volume.CsiMountedVolumes;
import org.nakhoda.node.volume.PodDirectoryLayout;

class VolumeUsageCollectorTest {
    @TempDir
    private Path folder;

    private static Pod pod() {
        return new PodBuilder(PodFixtures.pod(PodFixtures.container("web")))
                .editSpec()
                .addNewVolume()
                .withName("cache")
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim()
                .withClaimName("cart-data")
                .endPersistentVolumeClaim()
                .endVolume()
                .addNewVolume()
                .withName("host")
                .withNewHostPath()
                .withPath("/")
                .endHostPath()
                .endVolume()
                .endSpec()
                .build();
    }

    @Test
    void aPodsOwnVolumesAreCountedAndItsClaimsToldByTheirDisk() throws IOException {
        PodDirectoryLayout files = PodDirectoryLayout.under(folder);
        Files.createDirectories(files.volume("uid-1", "cache").resolve("deep"));
        Files.write(files.volume("uid-1", "cache").resolve("deep/file"), new byte[70_000]);
        Files.createDirectories(files.persistent("claim"));
        Files.createDirectories(files.pod("uid-1").resolve("claimed"));
        Files.createSymbolicLink(files.pod("uid-1").resolve("claimed/data"), files.persistent("claim"));
        VolumeUsageCollector sizes = new VolumeUsageCollector(
                files, new FileSystemStats(InstantSource.system()), CsiMountedVolumes.NONE, () -> List.of(pod()));

        assertThat(sizes.of("uid-1")).isEmpty();
        sizes.count();

        List<VolumeUsage> volumes = sizes.of("uid-1");
        assertThat(volumes).extracting(VolumeUsage::name).containsExactly("cache", "data");
        assertThat(volumes.get(0).use().inodes()).isEqualTo(3);
        assertThat(volumes.get(0).use().bytes()).isBetween(70_000L, 100_000L);
        assertThat(volumes.get(0).ephemeral()).isTrue();
        assertThat(volumes.get(1).claim()).contains("cart-data");
        assertThat(volumes.get(1).disk().capacity()).isPositive();
    }

    @Test
    void aClaimIsToldOnceHoweverManyPodsShareIt() throws IOException {
        PodDirectoryLayout files = PodDirectoryLayout.under(folder);
        Files.createDirectories(files.persistent("claim"));
        for (String uid : List.of("uid-1", "uid-2")) {
            Files.createDirectories(files.pod(uid).resolve("claimed"));
            Files.createSymbolicLink(files.pod(uid).resolve("claimed/data"), files.persistent("claim"));
        }
        Pod other = new PodBuilder(pod())
                .editMetadata()
                .withName("till")
                .withUid("uid-2")
                .endMetadata()
                .build();
        List<Pod> pods = List.of(pod(), other);
        VolumeUsageCollector sizes = new VolumeUsageCollector(
                files, new FileSystemStats(InstantSource.system()), CsiMountedVolumes.NONE, () -> pods);
        sizes.count();
        PrometheusText text = new PrometheusText();

        VolumeStatsMetrics.write(text, pods, sizes);

        assertThat(text.toString().lines().filter(line -> line.startsWith("kubelet_volume_stats_capacity_bytes")))
                .singleElement()
                .asString()
                .startsWith(
                        "kubelet_volume_stats_capacity_bytes{namespace=\"shop\",persistentvolumeclaim=\"cart-data\"} ");
    }
}
