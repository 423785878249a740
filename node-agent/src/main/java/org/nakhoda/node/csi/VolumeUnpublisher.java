package org.nakhoda.node.csi;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.node.csi.VolumePublication.Phase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes a volume out of a pod whose containers have ended, and off the node after its last pod. Needs nothing of the API. */
final class VolumeUnpublisher {
    static final String DESCRIPTION = "vol_data.json";

    private static final Logger LOG = LoggerFactory.getLogger(VolumeUnpublisher.class);

    private final VolumePublicationStore publications;

    VolumeUnpublisher(VolumePublicationStore publications) {
        this.publications = publications;
    }

    void undo(VolumePublication publication, CsiNodeClient driver) throws IOException {
        publications.put(publication.in(Phase.UNCERTAIN));
        driver.unpublish(publication);
        requireUnmounted(publication.target());
        if (isLastOnStage(publication)) {
            driver.unstage(publication);
            requireUnmounted(Path.of(publication.staging()));
        }
        forget(publication);
    }

    /** For a publication of which the driver has nothing. */
    void forget(VolumePublication publication) throws IOException {
        Path target = publication.target();
        boolean block = publication.subject().block();
        // an inline volume that was refused for its name has the path of another
        if (publications.ofPod(publication.subject().podUid()).stream()
                .noneMatch(
                        other -> other.target().equals(target) && !other.key().equals(publication.key()))) {
            if (!block) {
                Files.deleteIfExists(target.resolveSibling(DESCRIPTION));
            }
            // up to pods/UID, or to publish/NAME
            removeEmpty(target, block ? 1 : 4);
        }
        if (isLastOnStage(publication)) {
            removeEmpty(Path.of(publication.staging()), block ? 0 : 1);
        }
        publications.remove(publication);
    }

    private boolean isLastOnStage(VolumePublication publication) {
        return !publication.staging().isEmpty()
                && publications.beside(publication).stream()
                        .noneMatch(other -> other.staging().equals(publication.staging()));
    }

    private static void requireUnmounted(Path path) throws IOException {
        // Some drivers, such as Ceph's, mount below the path that they are given.
        List<Path> mounts = MountInfo.pointsUnder(path);
        if (!mounts.isEmpty()) {
            throw new IOException("the driver reported success, but " + mounts.get(0) + " is still mounted");
        }
    }

    /** What has files in it stays: they may have been written while the volume was not mounted, and be the only copy. */
    private static void removeEmpty(Path path, int parents) throws IOException {
        Path next = path;
        for (int level = 0; level <= parents; level++, next = next.getParent()) {
            try {
                Files.deleteIfExists(next);
            } catch (DirectoryNotEmptyException e) {
                if (level == 0) {
                    LOG.warn("Not deleting {}: it contains files although no volume is mounted there", path);
                }
                return;
            }
        }
    }
}
