package org.nakhoda.dist.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;

/**
 * The folder of the setting {@code image-archives}. An archive is imported when it is new or changed, or when one of its images is
 * gone; the names of all of them are left where the agent finds that it must not remove them.
 */
public record ImageArchives(DataDirectoryLayout layout) {
    /**
     * @return a warning for each file that looks like an archive and was skipped
     * @throws IOException naming the archive that cannot be imported
     */
    public List<String> importAll(Optional<Path> directory) throws IOException, InterruptedException {
        Path journal = layout.containerd().resolve("archives.properties");
        if (directory.isEmpty()) {
            Files.deleteIfExists(journal);
            Files.deleteIfExists(layout.archivedImages());
            return List.of();
        }
        Properties before = new Properties();
        if (Files.exists(journal)) {
            try (Reader reader = Files.newBufferedReader(journal)) {
                before.load(reader);
            }
        }
        List<String> present = new Containerd(layout).images();
        Properties now = new Properties();
        Set<String> all = new TreeSet<>();
        for (Path archive : archives(directory.get())) {
            String version = archive + " " + Files.size(archive) + " " + Files.getLastModifiedTime(archive);
            List<String> names = List.of(before.getProperty(version, "").split(" "));
            if (!present.containsAll(names)) {
                names = importOne(archive);
            }
            now.setProperty(version, String.join(" ", names));
            all.addAll(names);
        }
        PrivateFiles.write(layout.archivedImages(), String.join("\n", all) + "\n");
        StringWriter text = new StringWriter();
        now.store(text, "The images of each archive that was imported.");
        PrivateFiles.write(journal, text.toString());
        return skipped(directory.get());
    }

    static List<String> skipped(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[^.].*\\.(tar\\.(zst|zstd|xz|bz2|lz4)|tzst|txz|tbz2?|zip)"))
                    .sorted()
                    .map(name -> "warning: image-archives: " + name
                            + " was skipped; decompress it, because only .tar, .tar.gz and .tgz are supported")
                    .toList();
        }
    }

    private static List<Path> archives(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("image-archives: " + directory + " is not a directory");
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("[^.].*\\.(tar|tar\\.gz|tgz)"))
                    .sorted()
                    .toList();
        }
    }

    private List<String> importOne(Path archive) throws IOException, InterruptedException {
        Path unpacked = layout.containerd().resolve("archive.tar");
        boolean packed = archive.toString().endsWith("gz");
        List<String> names;
        try {
            if (packed) {
                // containerd 1.6 does not do it itself
                try (InputStream file = Files.newInputStream(archive);
                        InputStream in = new GZIPInputStream(file, 1 << 16)) {
                    Files.copy(in, unpacked, StandardCopyOption.REPLACE_EXISTING);
                }
            }
            names = new Containerd(layout).importImage(packed ? unpacked : archive);
        } catch (IOException e) {
            throw new IOException("image-archives: " + archive.getFileName() + ": " + e.getMessage(), e);
        } finally {
            Files.deleteIfExists(unpacked);
        }
        if (names.isEmpty()) {
            throw new IOException("image-archives: " + archive
                    + " contains no named image; save the image by its name, not by its ID");
        }
        return names;
    }
}
