package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.spec.RandomText;

class CheckpointEndpointTest {
    @Test
    void an_archive_is_a_file_of_the_checkpoint_directory_whatever_the_names() throws Exception {
        Path directory = Path.of("/node/checkpoints");

        RandomText.forAll(IllegalArgumentException.class, text -> {
            Path archive = CheckpointEndpoint.archive(directory, text.next(), text.next(), text.next(), Instant.EPOCH);

            assertThat(archive.getParent()).isEqualTo(directory);
        });
    }
}
