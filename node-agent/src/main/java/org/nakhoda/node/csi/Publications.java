package org.nakhoda.node.csi;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.host.PrivateFiles;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.node.volume.PodFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** All {@link Publication}s of the node, a file each. Only one thread at a time writes those of a volume. */
final class Publications {
    private static final Logger LOG = LoggerFactory.getLogger(Publications.class);

    private final Map<Publication.Key, Publication> all = new ConcurrentHashMap<>();
    private final Path folder;

    Publications(Path folder) throws IOException {
        this.folder = folder;
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.json")) {
            for (Path file : files) {
                read(file);
            }
        }
    }

    private void read(Path file) throws IOException {
        try {
            Publication publication = Json.mapper().readValue(Files.readAllBytes(file), Publication.class);
            if (publication == null || publication.subject() == null) {
                throw new IOException("it names no volume");
            }
            all.put(publication.key(), publication);
        } catch (JacksonException | IOException e) {
            LOG.error(
                    "{} cannot be read; if its pod is gone, unmount the volume and delete the file: {}",
                    file,
                    e.getMessage());
        }
    }

    Optional<Publication> get(Publication.Key key) {
        return Optional.ofNullable(all.get(key));
    }

    List<Publication> all() {
        return List.copyOf(all.values());
    }

    List<Publication> ofPod(String uid) {
        return all.values().stream()
                .filter(one -> one.subject().podUid().equals(uid))
                .toList();
    }

    List<Publication> ofVolume(CsiVolumeId id) {
        return all.values().stream().filter(one -> one.id().equals(id)).toList();
    }

    /** The others of the same volume that the driver has been asked for. */
    List<Publication> beside(Publication publication) {
        return ofVolume(publication.id()).stream()
                .filter(other -> !other.key().equals(publication.key()) && other.phase() != Publication.Phase.WANTED)
                .toList();
    }

    Publication put(Publication publication) throws IOException {
        if (!publication.equals(all.get(publication.key()))) {
            Files.createDirectories(folder);
            PrivateFiles.write(
                    file(folder, publication.subject()), Json.mapper().writeValueAsBytes(publication));
            all.put(publication.key(), publication);
        }
        return publication;
    }

    void remove(Publication publication) throws IOException {
        Files.deleteIfExists(file(folder, publication.subject()));
        all.remove(publication.key());
    }

    static Path file(Path folder, Publication.Subject subject) {
        return folder.resolve(PodFiles.segment(subject.podUid() + "_" + subject.volume() + ".json"));
    }
}
