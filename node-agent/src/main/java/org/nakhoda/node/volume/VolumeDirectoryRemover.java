package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.write.MergePatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the directories of volumes that were given up, as {@link DirectoryVolumeConventions} says. What fails or is interrupted is done again
 * when the node is seen next, which is never long.
 */
public final class VolumeDirectoryRemover {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeDirectoryRemover.class);

    private final ReentrantLock working = new ReentrantLock();
    private final PodDirectoryLayout files;
    private final KubernetesClient client;

    public VolumeDirectoryRemover(PodDirectoryLayout files, KubernetesClient client) {
        this.files = files;
        this.client = client;
    }

    /** The directories that a node is asked to remove, by the uids of their claims. */
    public static List<String> wanted(Node node) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations == null
                ? List.of()
                : annotations.entrySet().stream()
                        .filter(entry -> DirectoryVolumeConventions.REMOVE.equals(entry.getValue()))
                        .flatMap(entry -> DirectoryVolumeConventions.annotated(entry.getKey()).stream())
                        .sorted()
                        .toList();
    }

    /** Takes as long as the files need. Returns at once if it is at work already. */
    public void carryOut(Node own) {
        if (!working.tryLock()) {
            return;
        }
        try {
            Node latest = own;
            for (String uid : wanted(own)) {
                if (!remove(uid)) {
                    continue;
                }
                // an answer to a question that was taken back would stand there for ever
                latest = MergePatch.of(latest)
                        .ifUnchanged()
                        .metadata(metadata -> metadata.putObject("annotations")
                                .put(DirectoryVolumeConventions.annotation(uid), DirectoryVolumeConventions.REMOVED))
                        .send(client);
                LOG.info("Removed the directory of volume {}", DirectoryVolumeConventions.volumeName(uid));
            }
        } catch (KubernetesClientException e) {
            LOG.debug("Failed to report removed volume directories, retrying: {}", e.toString());
        } finally {
            working.unlock();
        }
    }

    /** @return false if it has to be retried; the other directories do not wait for it */
    boolean remove(String claimUid) {
        Path directory = files.persistent(claimUid);
        try {
            if (files.isClaimedByAPod(directory)) {
                LOG.debug(
                        "Volume {} is still used by a pod on this node",
                        DirectoryVolumeConventions.volumeName(claimUid));
                return false;
            }
            DirectoryTrees.delete(directory);
            Files.deleteIfExists(files.createdMarker(claimUid));
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "Failed to remove volume {}, retrying: {}",
                    DirectoryVolumeConventions.volumeName(claimUid),
                    e.getMessage());
            return false;
        }
    }
}
