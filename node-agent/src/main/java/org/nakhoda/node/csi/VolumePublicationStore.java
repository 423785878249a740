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
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** Stores each {@link VolumePublication} of the node in a file. Only one thread at a time writes those of a volume. */
final class VolumePublicationStore {
    private static final Logger LOG = LoggerFactory.getLogger(VolumePublicationStore.class);

    private final Map<VolumePublication.Key, VolumePublication> all = new ConcurrentHashMap<>();
    private final Path directory;

    VolumePublicationStore(Path directory) throws IOException {
        this.directory = directory;
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.json")) {
            for (Path file : files) {
                read(file);
            }
        }
    }

    private void read(Path file) throws IOException {
        try {
            VolumePublication publication = Json.mapper().readValue(Files.readAllBytes(file), VolumePublication.class);
            if (publication == null || publication.subject() == null) {
                throw new IOException("the record has no volume");
            }
            all.put(publication.key(), publication);
        } catch (JacksonException | IOException e) {
            LOG.error(
                    "Failed to read {}; if its pod no longer exists, unmount the volume and delete the file: {}",
                    file,
                    e.getMessage());
        }
    }

    Optional<VolumePublication> get(VolumePublication.Key key) {
        return Optional.ofNullable(all.get(key));
    }

    List<VolumePublication> all() {
        return List.copyOf(all.values());
    }

    List<VolumePublication> ofPod(String uid) {
        return all.values().stream()
                .filter(one -> one.subject().podUid().equals(uid))
                .toList();
    }

    List<VolumePublication> ofVolume(CsiVolumeId id) {
        return all.values().stream().filter(one -> one.id().equals(id)).toList();
    }

    /** The others of the same volume that the driver has been asked for. */
    List<VolumePublication> beside(VolumePublication publication) {
        return ofVolume(publication.id()).stream()
                .filter(other ->
                        !other.key().equals(publication.key()) && other.phase() != VolumePublication.Phase.WANTED)
                .toList();
    }

    VolumePublication put(VolumePublication publication) throws IOException {
        if (!publication.equals(all.get(publication.key()))) {
            Files.createDirectories(directory);
            PrivateFiles.write(
                    file(directory, publication.subject()), Json.mapper().writeValueAsBytes(publication));
            all.put(publication.key(), publication);
        }
        return publication;
    }

    void remove(VolumePublication publication) throws IOException {
        Files.deleteIfExists(file(directory, publication.subject()));
        all.remove(publication.key());
    }

    static Path file(Path directory, VolumePublication.Subject subject) {
        return directory.resolve(PodDirectoryLayout.segment(subject.podUid() + "_" + subject.volume() + ".json"));
    }
}
