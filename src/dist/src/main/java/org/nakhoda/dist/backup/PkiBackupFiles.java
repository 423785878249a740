package org.nakhoda.dist.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nakhoda.config.backup.BackupException;
import org.nakhoda.config.backup.BackupRecord.KeyFile;
import org.nakhoda.config.datadir.PrivateFiles;

/** The files of {@code DATA/pki} on their way into a backup and out of one. */
final class PkiBackupFiles {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    private static final String AUTHORITY = "ca.key";

    private PkiBackupFiles() {}

    static List<KeyFile> read(Path pki) throws IOException {
        List<KeyFile> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(pki)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = file.getFileName().toString();
                if (NAME.matcher(name).matches()) {
                    found.add(new KeyFile(name, Files.readAllBytes(file)));
                }
            }
        }
        return found;
    }

    /** Whether writing these would replace no authority by another: everything ever signed hangs on it. */
    static boolean fit(Path pki, List<KeyFile> keys) throws IOException {
        Path authority = pki.resolve(AUTHORITY);
        if (!Files.exists(authority)) {
            return true;
        }
        byte[] present = Files.readAllBytes(authority);
        return keys.stream()
                .filter(key -> key.name().equals(AUTHORITY))
                .allMatch(key -> Arrays.equals(key.content(), present));
    }

    static void write(Path pki, List<KeyFile> keys) throws IOException {
        for (KeyFile key : keys) {
            if (!NAME.matcher(key.name()).matches()) {
                throw new BackupException(
                        BackupException.Reason.DAMAGED,
                        "the backup contains a key with the invalid name " + key.name());
            }
        }
        PrivateFiles.createDirectory(pki);
        for (KeyFile key : keys) {
            PrivateFiles.writeDurably(pki.resolve(key.name()), key.content());
        }
    }
}
