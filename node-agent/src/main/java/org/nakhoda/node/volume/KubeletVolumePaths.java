package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Volume;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.host.process.HostCommand;

/**
 * Shows pods' volumes where the kubelet has them, at {@code pods/UID/volumes/kubernetes.io~PLUGIN/NAME}, because backup tools and
 * drivers read them there. These are bind mounts: the data stay on the data folder's disk, which eviction watches, and pods that an
 * earlier release has started get the layout while they run. CSI drivers mount beside them and are left alone.
 */
public final class KubeletVolumePaths {
    /** The kubelet's volume plugins, other than CSI, that have a directory. */
    enum Plugin {
        EMPTY_DIR,
        CONFIGMAP,
        SECRET,
        DOWNWARD_API,
        PROJECTED,
        LOCAL_VOLUME,
        NFS;

        /** Empty for a claim, whose plugin depends on its PersistentVolume, and for NFS, which is mounted here in the first place. */
        static Optional<Plugin> of(Volume volume) {
            return Stream.of(values())
                    .filter(plugin -> plugin.source(volume) != null)
                    .findFirst();
        }

        private Object source(Volume volume) {
            return switch (this) {
                case EMPTY_DIR -> volume.getEmptyDir();
                case CONFIGMAP -> volume.getConfigMap();
                case SECRET -> volume.getSecret();
                case DOWNWARD_API -> volume.getDownwardAPI();
                case PROJECTED -> volume.getProjected();
                case LOCAL_VOLUME, NFS -> null;
            };
        }

        String kubeletName() {
            return "kubernetes.io/" + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        private String directory() {
            return kubeletName().replace('/', '~');
        }
    }

    private final Path pods;

    public KubeletVolumePaths(Path kubeletDir) {
        this.pods = kubeletDir.resolve("pods");
    }

    /** Velero's node agent does not start unless every running pod has this directory. */
    void create(String uid) throws IOException {
        Files.createDirectories(volumes(uid));
    }

    /**
     * Idempotent, and cheap when there is nothing to do.
     *
     * @param name of the pod's volume, or of the PersistentVolume for a claim
     */
    void show(String uid, Plugin plugin, String name, Path source) throws IOException {
        Path target = path(uid, plugin, name);
        if (!Files.isSameFile(Files.createDirectories(target), source)) {
            // As a slave, so that unmounting it never unmounts something in the source. And shared, because a
            // slave of a private mount is private, and then a backup tool's pod could not mount it with
            // HostToContainer.
            HostCommand.run("mount", "--bind", "--make-slave", "--make-shared", source.toString(), target.toString());
        }
    }

    Path path(String uid, Plugin plugin, String name) {
        return volumes(uid).resolve(plugin.directory()).resolve(PodDirectoryLayout.segment(name));
    }

    public static boolean isNfs(Path volume) {
        return volume.getParent() != null && volume.getParent().endsWith(Plugin.NFS.directory());
    }

    /** Unmounts, and deletes empty directories only, so that no failure can cost a volume's data. */
    public void remove(String uid) throws IOException {
        for (Plugin plugin : Plugin.values()) {
            Path directory = volumes(uid).resolve(plugin.directory());
            if (Files.isDirectory(directory)) {
                AgentMounts.removeAll(directory);
                try (Stream<Path> targets = Files.list(directory)) {
                    deleteEmpty(targets.toList());
                }
                deleteEmpty(List.of(directory));
            }
        }
        deleteEmpty(List.of(volumes(uid), volumes(uid).getParent()));
    }

    private static void deleteEmpty(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            try {
                Files.deleteIfExists(directory);
            } catch (DirectoryNotEmptyException e) {
                // A CSI volume is still there, and takes these directories with it.
            }
        }
    }

    private Path volumes(String uid) {
        return pods.resolve(PodDirectoryLayout.segment(uid)).resolve("volumes");
    }
}
