package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.NFSVolumeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.host.process.HostCommand;

/**
 * Mounts NFS exports with the host's {@code mount.nfs}, once for each pod. They are in the kubelet's directory, where no cleanup ever
 * deletes files, and are unmounted by {@link KubeletVolumePaths#remove}.
 */
final class NfsMounts {
    private final KubeletVolumePaths layout;

    NfsMounts(KubeletVolumePaths layout) {
        this.layout = layout;
    }

    /**
     * Idempotent. It does not touch an export that is mounted, whose server may not respond.
     *
     * @param name of the pod's volume, or of the PersistentVolume
     * @param options a PersistentVolume's {@code mountOptions}
     */
    Path mount(String podUid, String name, NFSVolumeSource source, List<String> options)
            throws IOException, VolumeException {
        Path unresolved = layout.path(podUid, KubeletVolumePaths.Plugin.NFS, name);
        Path target =
                Files.createDirectories(unresolved.getParent()).toRealPath().resolve(unresolved.getFileName());
        if (!MountInfo.isAt(target)) {
            List<String> command = command(source, options, target);
            if (HostCommand.find("mount.nfs").isEmpty()) {
                throw new VolumeException(
                        "mount.nfs is not installed on this node; install the package nfs-common or nfs-utils");
            }
            Files.createDirectories(target);
            HostCommand.run(command.toArray(String[]::new));
        }
        return target;
    }

    static List<String> command(NFSVolumeSource source, List<String> options, Path target) throws VolumeException {
        String server = source.getServer();
        Optional<IpAddress> address = IpAddress.tryParse(server.replaceFirst("^\\[(.*)]$", "$1"));
        if (address.isEmpty() && !server.matches("[A-Za-z0-9][-A-Za-z0-9._]{0,253}")) {
            throw new VolumeException("nfs.server is neither a host name nor an IP address");
        }
        // The pod's sync retries with a backoff and reports each failure. Options that come later override this one.
        List<String> all = new ArrayList<>(List.of("retry=0"));
        all.addAll(options);
        if (Boolean.TRUE.equals(source.getReadOnly())) {
            all.add("ro");
        }
        return List.of(
                "mount",
                "-t",
                "nfs",
                "-o",
                String.join(",", all),
                address.map(IpAddress::toUrlHost).orElse(server) + ":" + source.getPath(),
                target.toString());
    }
}
