package org.nakhoda.dist.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.BackupException;
import org.nakhoda.config.backup.BackupHeader;
import org.nakhoda.config.backup.BackupReader;
import org.nakhoda.config.backup.BackupRecord;
import org.nakhoda.config.backup.BackupRecord.KeyFile;
import org.nakhoda.config.backup.RestorePoints;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.process.PidFile;

/**
 * Puts a backup where the first start of a master finds it: {@code restore/backup.gz} in the data folder, beside it
 * {@code as-of} with a revision if an earlier state is asked for, and its keys in {@code pki}. The backup's own file comes last:
 * its presence is what asks for the import.
 */
public final class RestoreOperation {
    private static final int BUFFER = 64 * 1024;

    private final DataDirectoryLayout layout;
    private final EncryptionConfiguration encryption;
    private final Path backup;
    private final Path asOf;

    /** @param encryption of the cluster that is to be */
    public RestoreOperation(DataDirectoryLayout layout, EncryptionConfiguration encryption) {
        this.layout = layout;
        this.encryption = encryption;
        this.backup = layout.restore().resolve("backup.gz");
        this.asOf = layout.restore().resolve("as-of");
    }

    /** @param asOf the revision whose state will be restored */
    public record Placed(BackupHeader header, Revision asOf, boolean withKeys) {}

    /** Stops the cluster whose state is to be replaced. */
    public interface Shutdown {
        void run() throws Exception;
    }

    /** What a backup holds, once all of it has been read. */
    private record Checked(BackupHeader header, Revision revision, List<KeyFile> keys) {}

    /**
     * Like {@link #place}, for a data folder that has a cluster. That is stopped once the file has been checked, and its database is
     * moved to {@code formerDatabase}. Volumes, images and keys stay.
     *
     * @throws UserErrorException if the cluster is one of several masters, or the file cannot be used
     */
    public Placed replace(Path file, RestoreTarget asked, Shutdown shutdown, Path formerDatabase) throws Exception {
        refuseIfBegun();
        if (Files.exists(layout.masters())) {
            throw new UserErrorException("--replace works only for a cluster that has always had one master. For a"
                    + " high-availability cluster, see how-to/backup.md#restore-in-place in the manual");
        }
        Checked checked = check(file, asked);
        // First, so that a full disk fails the command while the cluster still runs.
        Path copy = copy(file);
        shutdown.run();
        if (Files.exists(layout.database())) {
            Files.move(layout.database(), formerDatabase, StandardCopyOption.ATOMIC_MOVE);
        }
        return submit(checked, copy);
    }

    /**
     * Checks the whole file before anything is changed.
     *
     * @throws UserErrorException if there is a cluster already, or the file cannot be used
     */
    public Placed place(Path file, RestoreTarget asked) throws IOException, UserErrorException {
        refuseIfBegun();
        refuseIfThereIsACluster();
        return submit(check(file, asked), copy(file));
    }

    private Checked check(Path file, RestoreTarget asked) throws IOException, UserErrorException {
        List<KeyFile> keys = new ArrayList<>();
        BackupHeader header;
        Revision revision;
        try (InputStream in = Files.newInputStream(file)) {
            BackupReader reader = isUnpacked(file) ? new BackupReader(in) : BackupReader.compressed(in);
            header = reader.header();
            encryption.require(header.encryptionKeys(), "the backup");
            RestorePoints points = new RestorePoints(header);
            for (Optional<BackupRecord> record = reader.next(); record.isPresent(); record = reader.next()) {
                points.add(record.get());
                if (record.get() instanceof KeyFile key) {
                    keys.add(key);
                }
            }
            revision = points.resolve(asked);
        } catch (BackupException | EncryptionException e) {
            throw new UserErrorException(file + ": " + e.getMessage());
        }
        if (!PkiBackupFiles.fit(layout.pki(), keys)) {
            throw new UserErrorException("the backup contains keys, but " + layout.pki()
                    + " contains different ones; move that directory away to use the backup's keys");
        }
        return new Checked(header, revision, keys);
    }

    private Placed submit(Checked checked, Path copy) throws IOException {
        if (!checked.keys.isEmpty()) {
            PkiBackupFiles.write(layout.pki(), checked.keys);
        }
        Files.deleteIfExists(asOf);
        if (checked.header.revision().isAfter(checked.revision)) {
            PrivateFiles.writeDurably(asOf, checked.revision + "\n");
        }
        Files.move(copy, backup, StandardCopyOption.ATOMIC_MOVE);
        return new Placed(checked.header, checked.revision, !checked.keys.isEmpty());
    }

    /** Some browsers unpack what they download. */
    private static boolean isUnpacked(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.read() == '{';
        }
    }

    private Path copy(Path file) throws IOException {
        Files.createDirectories(layout.data());
        PrivateFiles.createDirectory(layout.restore());
        Path part = layout.restore().resolve("backup.gz.part");
        try (OutputStream plain = PrivateFiles.create(part);
                OutputStream out = isUnpacked(file) ? new GZIPOutputStream(plain, BUFFER) : plain) {
            Files.copy(file, out);
        }
        return part;
    }

    private void refuseIfBegun() throws UserErrorException {
        if (Files.exists(backup)) {
            throw new UserErrorException("a restore into " + layout.data()
                    + " is already in progress; `nakhoda up` resumes it, and deleting " + backup + " cancels it");
        }
    }

    private void refuseIfThereIsACluster() throws UserErrorException {
        boolean running =
                new PidFile(layout.run(), PidFile.SUPERVISOR).running().isPresent();
        if (running
                || Files.exists(layout.database())
                || Files.exists(layout.data().resolve("masters"))) {
            throw new UserErrorException("a cluster already exists in " + layout.data()
                    + ". Add --replace to replace its state and keep its volumes, or specify another"
                    + " directory with --data-dir");
        }
    }
}
