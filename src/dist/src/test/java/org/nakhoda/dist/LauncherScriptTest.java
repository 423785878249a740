package org.nakhoda.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.process.HostCommand;

class LauncherScriptTest {
    @Test
    void theClusterDoesNotInheritAStrictUmaskOrAShortPath(@TempDir Path home) throws IOException {
        Path script = Files.copy(Path.of("../../nakhoda"), home.resolve("nakhoda"));
        Path java = Files.createDirectories(home.resolve("runtime/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\numask\necho \"$PATH\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(home.resolve("runtime/release"), "");

        String seen = HostCommand.run(
                "sh", "-c", "umask 077; unset NAKHODA_JAVA; PATH=/usr/bin:/bin bash \"$0\" up", script.toString());

        assertThat(seen).startsWith("0022\n/usr/bin:/bin:").contains(":/usr/sbin:");
    }
}
