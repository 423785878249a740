package org.nakhoda.dist.payara;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.nakhoda.dist.host.JarEditor;
import org.nakhoda.host.datadir.DirectoryTreeOperations;

/**
 * The web application, unpacked so that the server starts it sooner: it needs no scratch copy at each start, and sees the few
 * classes only that it has to manage.
 *
 * <p>Before it deploys an application the server reads each class of it, also of the libraries that it is told not to scan, and
 * every class of its own class path that these lead to. So all else is set aside, in archives with another suffix. They are for the
 * JVM's class path: only there a class archive keeps classes linked, with their lambdas and the compiler's profiles. So the managed
 * classes have another loader than the rest, and may use only what is public of it.
 *
 * @param archive the WAR
 * @param directory where it is unpacked
 */
public record ExplodedWar(Path archive, Path directory) {
    private static final String LIBRARIES = "WEB-INF/lib/";
    private static final String CLASSES = "WEB-INF/classes/";

    /** For other servers. */
    private static final String JERSEY = "WEB-INF/jersey/";

    private static final String OURS = "nakhoda-";
    private static final String ASIDE = ".aside";

    /** A class that names none of these is no bean and no servlet. */
    private static final Pattern MANAGED = Pattern.compile("jakarta/(ejb|enterprise|servlet)/");

    /** Whether it is there and of this archive; a package brings it unpacked, without the archive. */
    public boolean unpacked() throws IOException {
        return Files.exists(directory) && (!Files.exists(archive) || isOfThisArchive());
    }

    private boolean isOfThisArchive() throws IOException {
        return !Files.getLastModifiedTime(directory)
                .toInstant()
                .isBefore(Files.getLastModifiedTime(archive).toInstant());
    }

    /** Replaces what was there. */
    public void unpack() throws IOException {
        DirectoryTreeOperations.delete(directory);
        Path incoming = directory.resolveSibling("." + directory.getFileName() + ".new");
        DirectoryTreeOperations.delete(incoming);
        extract(incoming);
        for (Path library : libraries(incoming)) {
            JarEditor.unsign(library);
            JarEditor.dateByContent(library);
            if (library.getFileName().toString().startsWith(OURS)) {
                showManaged(library, incoming.resolve(CLASSES));
            }
        }

        Files.move(incoming, directory);
        Files.setLastModifiedTime(directory, Files.getLastModifiedTime(archive));
    }

    /** Those that have to be on the JVM's class path. */
    public List<Path> libraries() throws IOException {
        return libraries(directory);
    }

    private void extract(Path target) throws IOException {
        Path packed = Files.createDirectories(target.resolve(LIBRARIES)).resolve(OURS + "apiserver.jar" + ASIDE);
        try (ZipFile zip = new ZipFile(archive.toFile());
                ZipOutputStream classes =
                        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(packed)))) {
            for (ZipEntry entry : files(zip)) {
                String name = entry.getName();
                try (InputStream in = zip.getInputStream(entry)) {
                    if (name.startsWith(CLASSES)) {
                        ZipEntry moved = new ZipEntry(name.substring(CLASSES.length()));
                        moved.setTime(entry.getTime());
                        classes.putNextEntry(moved);
                        in.transferTo(classes);
                    } else if (!name.startsWith(JERSEY)) {
                        Files.copy(in, place(target, name.startsWith(LIBRARIES) ? name + ASIDE : name));
                    }
                }
            }
        }
    }

    private void showManaged(Path library, Path classes) throws IOException {
        try (ZipFile zip = new ZipFile(library.toFile())) {
            for (ZipEntry entry : files(zip)) {
                try (InputStream in = zip.getInputStream(entry)) {
                    byte[] bytes = entry.getName().endsWith(".class") ? in.readAllBytes() : new byte[0];
                    if (MANAGED.matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                            .find()) {
                        Files.write(place(classes, entry.getName()), bytes);
                    }
                }
            }
        }
    }

    private static List<? extends ZipEntry> files(ZipFile zip) {
        return zip.stream().filter(entry -> !entry.isDirectory()).toList();
    }

    private Path place(Path folder, String name) throws IOException {
        Path file = folder.resolve(name).normalize();
        if (!file.startsWith(folder)) {
            throw new IOException(archive + " contains an entry outside the target directory: " + name);
        }
        Files.createDirectories(file.getParent());
        return file;
    }

    private static List<Path> libraries(Path application) throws IOException {
        try (Stream<Path> files = Files.list(application.resolve(LIBRARIES))) {
            return files.sorted().toList();
        }
    }
}
