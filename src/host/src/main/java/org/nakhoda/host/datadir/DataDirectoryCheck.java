package org.nakhoda.host.datadir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;

/** Whether the data folder, which need not be there yet, can hold a cluster. */
public final class DataDirectoryCheck {
    private static final long MIB = 1 << 20;

    /** The database's programs, an empty database, the scratch of the application server. */
    private static final long NEW_MASTER = 300 * MIB;

    /** A log that cannot grow ends the database. */
    private static final long LEAST = 64 * MIB;

    /** As whom root lets the database run: the first that there is. */
    private static final List<String> DATABASE_USERS = List.of("postgres", "nobody");

    private final Settings settings;
    private final DataDirectoryLayout layout;
    private final boolean database;
    private final boolean containers;

    public DataDirectoryCheck(Settings settings) {
        this.settings = settings;
        this.layout = new DataDirectoryLayout(settings.dataDir().toAbsolutePath());
        this.database = !settings.worker() && settings.embeddedDatabase();
        this.containers = !settings.controlPlaneOnly() && settings.criSocket().isEmpty();
    }

    public List<String> faults() throws IOException {
        Path present = layout.data();
        while (!Files.exists(present)) {
            present = present.getParent();
        }
        if (!Files.isDirectory(present)) {
            return List.of(present + " is not a directory; choose another path with --data-dir");
        }
        List<String> faults = new ArrayList<>();
        Optional<MountInfo> mount = MountInfo.of(present.toRealPath());
        if (mount.isPresent() && mount.get().options().contains("ro")) {
            return List.of(
                    present + " is read-only because of how " + mount.get().point()
                            + " is mounted; choose another directory with --data-dir, or remount it with rw");
        }
        if (!Files.isWritable(present)) {
            return List.of("the user " + System.getProperty("user.name") + " cannot write to " + present
                    + "; choose another directory with --data-dir");
        }
        mount.flatMap(this::mountFault).ifPresent(faults::add);
        spaceFault(present).ifPresent(faults::add);

        if (database && "root".equals(System.getProperty("user.name"))) {
            databaseUser()
                    .map(user -> closedTo(user, layout.postgres()))
                    .orElse(Optional.of("PostgreSQL does not run as root, and this machine has neither a user"
                            + " \"postgres\" nor \"nobody\"; create one with `useradd --system postgres`"))
                    .ifPresent(faults::add);
        }
        return faults;
    }

    private Optional<String> mountFault(MountInfo mount) {
        if (database && mount.options().contains("noexec")) {
            return Optional.of("programs cannot run from " + layout.data() + " because " + mount.point()
                    + " is mounted with noexec, and the PostgreSQL binaries are stored there; choose another"
                    + " directory with --data-dir, or remount it with exec");
        }
        if (containers && mount.type().equals("overlay")) {
            return Optional.of(
                    layout.data() + " is on overlayfs, as in a container, and containers cannot use overlayfs on top of"
                            + " it; choose a directory on a disk or a volume with --data-dir");
        }
        return Optional.empty();
    }

    private Optional<String> spaceFault(Path present) throws IOException {
        boolean fresh = database && !Files.isDirectory(layout.database());
        long needed = fresh ? NEW_MASTER : LEAST;
        long free = Files.getFileStore(present).getUsableSpace();
        return free >= needed
                ? Optional.empty()
                : Optional.of("the disk of " + settings.dataDir() + " has " + free / MIB + " MiB free, but "
                        + needed / MIB + " are needed to start; free up disk space, or choose another directory with"
                        + " --data-dir");
    }

    private static Optional<String> databaseUser() throws IOException {
        var users = Path.of("/").getFileSystem().getUserPrincipalLookupService();
        for (String user : DATABASE_USERS) {
            try {
                users.lookupPrincipalByName(user);
                return Optional.of(user);
            } catch (UserPrincipalNotFoundException e) {
                // the next one will do
            }
        }
        return Optional.empty();
    }

    /** The first folder on the way to another that a user may not pass through; those that are missing are made open. */
    static Optional<String> closedTo(String user, Path directory) {
        for (Path each = directory.toAbsolutePath(); each != null; each = each.getParent()) {
            try {
                if (Files.exists(each)) {
                    PosixFileAttributes attributes = Files.readAttributes(each, PosixFileAttributes.class);
                    if (!attributes.permissions().contains(PosixFilePermission.OTHERS_EXECUTE)
                            && !attributes.owner().getName().equals(user)) {
                        return Optional.of("PostgreSQL runs as the user " + user + ", who cannot access " + each
                                + "; allow it with `chmod o+x " + each
                                + "`, or choose another directory with --data-dir, such as /var/lib/nakhoda");
                    }
                }
            } catch (IOException e) {
                return Optional.of("cannot read the permissions of " + each + ": " + e.getMessage());
            }
        }
        return Optional.empty();
    }
}
