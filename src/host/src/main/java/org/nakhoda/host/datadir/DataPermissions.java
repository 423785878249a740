package org.nakhoda.host.datadir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.Settings;

/**
 * Closes the data directory's contents to other local users. The data directory itself and {@code postgres/} stay traversable, because
 * PostgreSQL runs under its own account. Only top-level entries are changed: modes inside volumes belong to the pods.
 */
public final class DataPermissions {
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OWNER_AND_GROUP = PosixFilePermissions.fromString("rwxr-x---");

    private DataPermissions() {}

    /** Idempotent, and safe while the cluster runs. Creates the directories that a node would otherwise create with default modes. */
    public static void restrict(Settings settings) throws IOException {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        if (!settings.controlPlaneOnly()) {
            for (Path directory : List.of(layout.node(), layout.volumes(), layout.cni(), layout.logs())) {
                PrivateFiles.createDirectory(directory);
            }
        }
        for (Path entry : List.of(
                layout.node(),
                layout.volumes(),
                layout.cni(),
                layout.cdi(),
                layout.logs(),
                layout.pki(),
                layout.run(),
                layout.masters(),
                layout.restore(),
                layout.payara(),
                layout.chosenSettings())) {
            closeToAllButOwner(entry);
        }
    }

    /** Removes the permissions of the group and of others. Does nothing if the path does not exist. */
    public static void closeToAllButOwner(Path path) throws IOException {
        retain(path, OWNER);
    }

    /** Limits a directory to 0750, the mode that the kubelet uses. Does nothing if the path does not exist. */
    public static void closeToOthers(Path directory) throws IOException {
        retain(directory, OWNER_AND_GROUP);
    }

    private static void retain(Path path, Set<PosixFilePermission> allowed) throws IOException {
        if (Files.exists(path)) {
            Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(path));
            if (permissions.retainAll(allowed)) {
                Files.setPosixFilePermissions(path, permissions);
            }
        }
    }
}
