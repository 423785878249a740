package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSystemStatsTest {
    private final FileSystemStats disks = new FileSystemStats(InstantSource.system());

    @Test
    void aPlaceTellsHowFullItsFileSystemIs(@TempDir Path folder) throws IOException {
        assumeThat(Files.getFileStore(folder).type()).isNotIn("tmpfs", "btrfs");

        FileSystemStats.Disk disk = disks.holding(folder).orElseThrow();

        assertThat(disk.capacity()).isPositive();
        assertThat(disk.available()).isLessThanOrEqualTo(disk.free());
        assertThat(disk.usedInodes()).isBetween(1L, disk.inodes());
    }

    @Test
    void aPlaceThatIsNotThereIsOnNoFileSystem(@TempDir Path folder) {
        assertThat(disks.holding(folder.resolve("gone"))).isEmpty();
    }
}
