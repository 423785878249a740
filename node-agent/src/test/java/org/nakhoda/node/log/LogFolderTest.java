package org.nakhoda.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFolderTest {
    @TempDir
    private Path folder;

    @Test
    void a_log_goes_with_its_older_parts_and_its_link_and_takes_nothing_else_along() throws IOException {
        Path logs = Files.createDirectory(folder.resolve("pods"));
        for (String name : List.of("1.log", "1.log.20260101-000000", "10.log", "10.log.20260101-000000")) {
            Files.createFile(logs.resolve(name));
        }
        LogLinks links = new LogLinks(folder.resolve("containers"));
        ObjectMeta pod =
                new ObjectMetaBuilder().withNamespace("shop").withName("cart").build();
        links.add(pod, "web", "old", logs.resolve("1.log"));
        links.add(pod, "web", "new", logs.resolve("10.log"));
        Files.createSymbolicLink(links.folder().resolve("foreign.log"), folder.resolve("elsewhere"));

        LogRotation.delete(logs.resolve("1.log"));
        links.removeDangling(logs);

        assertThat(logs.toFile().list()).containsExactlyInAnyOrder("10.log", "10.log.20260101-000000");
        assertThat(links.folder().toFile().list()).containsExactlyInAnyOrder("cart_shop_web-new.log", "foreign.log");
    }
}
