package org.nakhoda.node.image;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.Image;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes unused images, least recently used first. */
public final class ImageGarbageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(ImageGarbageCollector.class);

    /** One that was just pulled is about to be used. */
    private static final Duration YOUNG = Duration.ofMinutes(2);

    /** The sandboxes' image is among them, and no registry has them. */
    private static final String BUNDLED = "localhost/nakhoda/";

    private final Object lock = new Object();
    private final CriClient cri;
    private final Path archived;
    private final InstantSource clock;

    /** By id: when it was last seen in use, or else first seen. */
    @GuardedBy("lock")
    private final Map<String, Instant> used = new HashMap<>();

    /** @param archived a file with the names of the images that came from the node's archives, one a line; they stay */
    public ImageGarbageCollector(CriClient cri, InstantSource clock, Path archived) {
        this.archived = archived;
        this.cri = cri;
        this.clock = clock;
    }

    /** @param bytes with 0, it only notes what is in use */
    public void free(long bytes) {
        List<Image> images = cri.listImages();
        Set<String> inUse = cri.listContainers(Map.of()).stream()
                .flatMap(container ->
                        Stream.of(container.getImageRef(), container.getImage().getImage()))
                .collect(Collectors.toSet());
        long freed = 0;
        for (Image image : unused(images, inUse)) {
            if (freed >= bytes) {
                return;
            }
            LOG.info("Removing the unused image {} {}", image.getId(), image.getRepoTagsList());
            cri.removeImage(image.getId());
            freed += image.getSize();
        }
    }

    /** @param inUse ids or digests; in the order in which they may go */
    List<Image> unused(List<Image> images, Set<String> inUse) {
        Instant now = clock.instant();
        Set<String> kept = archived();
        synchronized (lock) {
            used.keySet().retainAll(images.stream().map(Image::getId).collect(Collectors.toSet()));
            for (Image image : images) {
                boolean needed =
                        inUse.contains(image.getId()) || !Collections.disjoint(inUse, image.getRepoDigestsList());
                used.merge(image.getId(), now, (before, again) -> needed ? again : before);
            }
            Map<String, Instant> times = Map.copyOf(used);
            return images.stream()
                    .filter(image -> !image.getPinned()
                            && image.getRepoTagsList().stream().noneMatch(tag -> isKept(tag) || kept.contains(tag))
                            && Collections.disjoint(kept, image.getRepoDigestsList()))
                    .filter(image -> times.get(image.getId()).isBefore(now.minus(YOUNG)))
                    .sorted(Comparator.comparing(image -> times.get(image.getId())))
                    .toList();
        }
    }

    private Set<String> archived() {
        try {
            return Files.exists(archived) ? Set.copyOf(Files.readAllLines(archived)) : Set.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Older runtimes do not pin their sandboxes' image. */
    private static boolean isKept(String tag) {
        return tag.startsWith(BUNDLED) || tag.contains("/pause:");
    }
}
