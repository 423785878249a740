package org.nakhoda.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.volume.PodDirectoryLayout;

@Timeout(60)
class OrphanedPodCleanerTest {
    @Test
    void a_folder_that_cannot_go_holds_up_no_other_and_is_tried_until_it_can(@TempDir Path data) throws Exception {
        PodDirectoryLayout files = PodDirectoryLayout.under(data);
        Path pods = files.pods();
        Files.createDirectories(pods.resolve("free"));
        Path obstacle =
                Files.createFile(Files.createDirectory(pods.resolve("held")).resolve("obstacle"));
        BlockingQueue<Runnable> retries = new LinkedBlockingQueue<>();

        new OrphanedPodCleaner(uid -> Files.delete(pods.resolve(uid)), retries::add).removeAll(files);
        retries.take().run();

        assertThat(pods.toFile().list()).containsExactly("held");
        Files.delete(obstacle);
        retries.take().run();
        assertThat(pods).isEmptyDirectory();
    }
}
