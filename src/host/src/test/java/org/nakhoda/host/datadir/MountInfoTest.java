package org.nakhoda.host.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MountInfoTest {
    @Test
    void ofMountsTheInnermostAndAmongThoseTheLastCounts() {
        List<String> table = List.of(
                "/dev/vda / ext4 rw,relatime 0 0",
                "tmpfs /my\\040data tmpfs ro,noexec 0 0",
                "/dev/vdb /my\\040data ext4 rw,noexec 0 0",
                "/dev/vdc /my\\040data2 ext4 ro 0 0");

        assertThat(MountInfo.of(Path.of("/my data/nakhoda"), table))
                .hasValue(new MountInfo(Path.of("/my data"), "ext4", Set.of("rw", "noexec")));
        assertThat(MountInfo.of(Path.of("/var/lib"), table))
                .hasValueSatisfying(mount -> assertThat(mount.point()).isEqualTo(Path.of("/")));
    }
}
