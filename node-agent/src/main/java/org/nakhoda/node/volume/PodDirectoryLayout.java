package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.datadir.DataPermissions;

/**
 * Where a pod's files are on the node.
 *
 * @param node the agent's own folder
 * @param memory a memory file system, for what must not be written to a disk
 * @param logs where the containers' logs of all pods are
 * @param persistent what outlives pods: directories that are persistent volumes
 * @param kubelet see {@link KubeletVolumePaths}
 */
public record PodDirectoryLayout(Path node, Path memory, Path logs, Path persistent, Path kubelet) {
    public static PodDirectoryLayout under(Path dataDirectory) {
        Path node = dataDirectory.resolve("node");
        return new PodDirectoryLayout(
                node,
                node.resolve("memory"),
                dataDirectory.resolve("logs/pods"),
                dataDirectory.resolve("volumes"),
                NodeSettings.defaultKubeletDir(dataDirectory));
    }

    public static PodDirectoryLayout of(Settings settings) {
        PodDirectoryLayout usual = under(settings.dataDir());
        Path logs = settings.node()
                .podLogDir()
                .map(folder -> folder.resolve("pods"))
                .orElse(usual.logs);
        return new PodDirectoryLayout(
                usual.node,
                usual.memory,
                logs,
                usual.persistent,
                settings.node().kubeletDir());
    }

    /**
     * Closes the pods' files to other local users, also where they lie outside the data directory. The runtime mounts volumes as root, so
     * containers never traverse these directories.
     */
    public void restrict() throws IOException {
        for (Path directory : List.of(pods(), memory)) {
            DataPermissions.closeToAllButOwner(Files.createDirectories(directory));
        }
        for (Path directory : List.of(kubelet, logs)) {
            DataPermissions.closeToOthers(Files.createDirectories(directory));
        }
    }

    public Path pods() {
        return node.resolve("pods");
    }

    public Path pod(String uid) {
        return pods().resolve(segment(uid));
    }

    public Path volume(String uid, String name) {
        return pod(uid).resolve("volumes").resolve(segment(name));
    }

    /** The directory of the volume that was made for the claim with this uid. */
    public Path persistent(String claimUid) {
        return persistent.resolve(segment(claimUid));
    }

    /** Exists once {@link #persistent} has been created. It lies elsewhere, because the volumes may have a disk of their own. */
    Path createdMarker(String claimUid) {
        return node.resolve("created-volumes").resolve(segment(claimUid));
    }

    /** See {@link VolumeSupplementalGroups}. */
    Path volumeGroups(String uid) {
        return pod(uid).resolve("volume-groups");
    }

    /** A link to the directory of this node that the pod has by a claim. */
    public Path claimed(String uid, String volume) {
        return pod(uid).resolve("claimed").resolve(segment(volume));
    }

    /** A link to the device of a local block volume. */
    Path blockDevice(String uid, String volume) {
        return pod(uid).resolve("devices").resolve(segment(volume));
    }

    /** Whether a pod that has not been cleaned up has this directory by a claim. A force-deleted pod outlives its object and its claim. */
    boolean isClaimedByAPod(Path directory) throws IOException {
        for (Path pod : entries(pods())) {
            for (Path link : entries(pod.resolve("claimed"))) {
                if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(directory)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** What is written down about the volumes of CSI drivers. It outlasts their pods' folders. */
    public Path csi() {
        return node.resolve("csi");
    }

    /** Copies of the node's nftables tables. Like the pods that they are for, they end with a reboot. */
    public Path savedTables() {
        return memory.resolve("nftables");
    }

    public Path memoryOf(String uid) {
        return memory.resolve(segment(uid));
    }

    public Path memoryVolume(String uid, String name) {
        return memoryOf(uid).resolve(segment(name));
    }

    /** See {@link SubPaths#pin}. */
    public Path pins(String uid, String container) {
        return pod(uid).resolve("subpaths").resolve(segment(container));
    }

    public Path etcHosts(String uid) {
        return pod(uid).resolve("etc-hosts");
    }

    public Path terminationMessages(String uid) {
        return pod(uid).resolve("containers");
    }

    public Path terminationMessages(String uid, String container) {
        return terminationMessages(uid).resolve(segment(container));
    }

    /** {@code NAMESPACE_NAME_UID}, the layout that log collectors know. */
    public Path logs(String namespace, String name, String uid) {
        return logs.resolve(segment(namespace + "_" + name + "_" + uid));
    }

    /** The links by which log collectors find the logs of containers. */
    public Path logLinks() {
        return logs.resolveSibling("containers");
    }

    /** The logs of a pod whose name is not known any more. */
    public List<Path> logsOf(String uid) throws IOException {
        return logFolders().stream().filter(folder -> uidOf(folder).equals(uid)).toList();
    }

    /** Of the pods that have a folder or logs. */
    public Set<String> uids() throws IOException {
        return Stream.concat(entries(pods()).stream(), logFolders().stream())
                .map(PodDirectoryLayout::uidOf)
                .collect(Collectors.toSet());
    }

    /** What else somebody keeps there is not the agent's to delete. */
    private List<Path> logFolders() throws IOException {
        return entries(logs).stream()
                .filter(folder -> folder.getFileName().toString().matches("[^_]+_[^_]+_[^_]+"))
                .toList();
    }

    /** @throws IllegalArgumentException unless the name is exactly one level of a path */
    public static String segment(String name) {
        if (name == null
                || name.isEmpty()
                || name.equals(".")
                || name.equals("..")
                || name.contains("/")
                || name.indexOf(0) >= 0) {
            throw new IllegalArgumentException("\"" + name + "\" cannot be the name of a directory");
        }
        return name;
    }

    private static String uidOf(Path folder) {
        String name = folder.getFileName().toString();
        return name.substring(name.lastIndexOf('_') + 1);
    }

    private static List<Path> entries(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isDirectory).toList();
        }
    }
}
