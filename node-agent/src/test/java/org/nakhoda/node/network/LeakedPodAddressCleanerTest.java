package org.nakhoda.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeakedPodAddressCleanerTest {
    @Test
    void onlyAddressesWhoseSandboxStaysUnknownAreReleased(@TempDir Path data) throws IOException {
        Path directory = Files.createDirectories(data.resolve("cni/addresses/nakhoda"));
        Files.writeString(directory.resolve("10.244.0.2"), "running\r\neth0");
        Files.writeString(directory.resolve("10.244.0.3"), "gone\r\neth0");
        Files.writeString(directory.resolve("fd00::3"), "");
        Files.writeString(directory.resolve("10.244.0.4"), "starting\r\neth0");
        Files.writeString(directory.resolve("last_reserved_ip.0"), "10.244.0.4");
        LeakedPodAddressCleaner leaked = new LeakedPodAddressCleaner(data, () -> Set.of("running"));

        for (int check = 1; check < LeakedPodAddressCleaner.CHECKS_BEFORE_RELEASE; check++) {
            leaked.run();
        }
        assertThat(directory.toFile().list()).hasSize(5);
        Files.writeString(directory.resolve("10.244.0.4"), "another\r\neth0");
        leaked.run();

        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder("10.244.0.2", "10.244.0.4", "last_reserved_ip.0");
    }
}
