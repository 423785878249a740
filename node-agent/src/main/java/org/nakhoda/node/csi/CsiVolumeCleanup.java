package org.nakhoda.node.csi;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import org.nakhoda.node.csi.VolumePublication.Phase;
import org.nakhoda.node.volume.AgentMounts;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes drivers' volumes off a node whose agent has ended. */
public final class CsiVolumeCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(CsiVolumeCleanup.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final VolumePublicationStore publications;
    private final CsiMountPaths directory;

    public CsiVolumeCleanup(Path kubeletDir, PodDirectoryLayout files) throws IOException {
        publications = new VolumePublicationStore(files.csi());
        directory = new CsiMountPaths(kubeletDir, files.csi());
    }

    /** The uids of the pods that have such volumes. */
    public Set<String> users() {
        return publications.all().stream().map(one -> one.subject().podUid()).collect(Collectors.toSet());
    }

    /** When those pods' containers have ended and the drivers' still run. A driver that has failed to answer is not asked again. */
    public void askDrivers(ExecutorService executor) {
        VolumeUnpublisher unpublisher = new VolumeUnpublisher(publications);
        Set<String> silent = new HashSet<>();
        for (VolumePublication publication : publications.all()) {
            try {
                if (publication.phase() == Phase.WANTED) {
                    unpublisher.forget(publication);
                } else if (!silent.contains(publication.endpoint())) {
                    try (CsiNodeClient driver = new CsiNodeClient(Path.of(publication.endpoint()), executor, TIMEOUT)) {
                        unpublisher.undo(publication, driver);
                    }
                }
            } catch (IOException e) {
                if (e instanceof CsiDriverException failure && !failure.isFinal()) {
                    silent.add(publication.endpoint());
                }
                LOG.warn(
                        "Failed to release CSI volume {}: {}",
                        publication.subject().name(),
                        e.getMessage());
            }
        }
    }

    /** What the drivers have not done stays written down, so that the agent asks them when it is started again. */
    public void unmountTheRest() throws IOException {
        for (VolumePublication publication : publications.all()) {
            if (publication.phase() != Phase.WANTED) {
                publications.put(publication.in(Phase.UNCERTAIN));
                AgentMounts.removeAll(publication.target());
                if (!publication.staging().isEmpty()) {
                    AgentMounts.removeAll(Path.of(publication.staging()));
                }
            }
        }
        directory.unshare();
    }
}
