package org.nakhoda.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.cri.v1.Image;

class ImageGarbageCollectorTest {
    private Instant now = Instant.EPOCH;

    private static Image.Builder image(String id) {
        return Image.newBuilder()
                .setId(id)
                .addRepoTags("example.org/" + id + ":1")
                .addRepoDigests("example.org/" + id + "@sha256:0");
    }

    @Test
    void what_was_used_longest_ago_goes_first_and_what_is_used_new_pinned_archived_or_bundled_stays(
            @TempDir Path folder) throws IOException {
        ImageGarbageCollector collector = new ImageGarbageCollector(
                null, () -> now, Files.writeString(folder.resolve("archived"), "example.org/archived:1\n"));
        List<Image> images = Stream.of(
                        image("lately"),
                        image("never"),
                        image("running"),
                        image("archived"),
                        image("pinned").setPinned(true),
                        image("own").addRepoTags("localhost/nakhoda/demo:1"))
                .map(Image.Builder::build)
                .collect(Collectors.toCollection(ArrayList::new));
        assertThat(collector.unused(images, Set.of())).isEmpty();
        now = now.plusSeconds(300);
        collector.unused(images, Set.of("lately"));
        now = now.plusSeconds(300);
        images.add(image("fresh").build());

        assertThat(collector.unused(images, Set.of("example.org/running@sha256:0")))
                .extracting(Image::getId)
                .containsExactly("never", "lately");
    }
}
