package org.nakhoda.dist.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.Settings;

class DiskSpaceCheckTest {
    private static Optional<String> warning(Path folder, String thresholds) throws IOException {
        return DiskSpaceCheck.warning(Settings.of(Map.of(
                "data-dir",
                folder.toString(),
                "node-name",
                "n",
                "node-address",
                "10.0.0.7",
                "eviction-hard",
                thresholds)));
    }

    @Test
    void who_starts_a_node_below_its_threshold_is_told_what_to_do(@TempDir Path folder) throws IOException {
        assertThat(warning(folder, "imagefs.available<1Ei").orElseThrow())
                .contains(folder.toString(), "Below 1Ei", "--eviction-hard");
        assertThat(warning(folder, "nodefs.available<1Ki")).isEmpty();
        assertThat(warning(folder, "none")).isEmpty();
    }
}
