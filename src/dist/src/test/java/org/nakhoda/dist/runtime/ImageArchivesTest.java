package org.nakhoda.dist.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageArchivesTest {
    @Test
    void anArchiveInAnotherCompressionIsNamed(@TempDir Path folder) throws IOException {
        for (String name : List.of("a.tar", "b.tar.gz", "c.tar.zst", "a.tar.sha256", ".d.tar.xz")) {
            Files.createFile(folder.resolve(name));
        }

        assertThat(ImageArchives.skipped(folder)).singleElement().asString().contains("c.tar.zst", "decompress");
    }
}
