package org.nakhoda.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerLogRotationTest {
    @TempDir
    private Path folder;

    @Test
    void four_old_parts_stay_all_but_the_newest_compressed_wherever_an_agent_has_died_at_that() throws IOException {
        for (String suffix : List.of("", ".1.gz", ".2.gz", ".3", ".3.gz", ".4", ".4.tmp", ".5")) {
            Path part = Files.writeString(folder.resolve("0.log" + suffix), "part" + suffix);
            Files.setPosixFilePermissions(part, PosixFilePermissions.fromString("rw-r-----"));
        }

        new RotatedContainerLogs(folder.resolve("0.log")).tidy();

        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("0.log", "0.log.2.gz", "0.log.3.gz", "0.log.4.gz", "0.log.5");
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(folder.resolve("0.log.4.gz")))) {
            assertThat(packed).hasContent("part.4");
        }
        assertThat(Files.getPosixFilePermissions(folder.resolve("0.log.4.gz")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    void a_log_goes_with_its_older_parts_and_its_link_and_takes_nothing_else_along() throws IOException {
        Path logs = Files.createDirectory(folder.resolve("pods"));
        for (String name : List.of("1.log", "1.log.20260101-000000", "10.log", "10.log.20260101-000000")) {
            Files.createFile(logs.resolve(name));
        }
        ContainerLogSymlinks links = new ContainerLogSymlinks(folder.resolve("containers"));
        ObjectMeta pod =
                new ObjectMetaBuilder().withNamespace("shop").withName("cart").build();
        links.add(pod, "web", "old", logs.resolve("1.log"));
        links.add(pod, "web", "new", logs.resolve("10.log"));
        Files.createSymbolicLink(links.folder().resolve("foreign.log"), folder.resolve("elsewhere"));

        new RotatedContainerLogs(logs.resolve("1.log")).deleteWithTheLog();
        links.removeDangling(logs);

        assertThat(logs.toFile().list()).containsExactlyInAnyOrder("10.log", "10.log.20260101-000000");
        assertThat(links.folder().toFile().list()).containsExactlyInAnyOrder("cart_shop_web-new.log", "foreign.log");
    }
}
