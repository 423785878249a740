package org.nakhoda.node.log;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code POD_NAMESPACE_CONTAINER-ID.log}: from such a name a log collector learns whose lines it reads. */
public record ContainerLogSymlinks(Path folder) {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerLogSymlinks.class);
    private static final String SUFFIX = ".log";
    private static final int LONGEST_NAME = 255;

    /** Without it the container runs all the same. */
    public void add(ObjectMeta pod, String container, String containerId, Path log) {
        String name = pod.getName() + "_" + pod.getNamespace() + "_" + container + "-" + containerId;
        try {
            Files.createSymbolicLink(
                    Files.createDirectories(folder)
                            .resolve(name.substring(0, Math.min(name.length(), LONGEST_NAME - SUFFIX.length()))
                                    + SUFFIX),
                    log);
        } catch (IOException e) {
            LOG.warn("Failed to create the symlink {} for log collectors: {}", log, e.toString());
        }
    }

    /** Not while a log is put aside, and only links into this node's logs. */
    void removeDangling(Path logs) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (DirectoryStream<Path> links = Files.newDirectoryStream(folder, Files::isSymbolicLink)) {
            for (Path link : links) {
                if (!Files.exists(link) && Files.readSymbolicLink(link).startsWith(logs)) {
                    Files.deleteIfExists(link);
                }
            }
        }
    }
}
