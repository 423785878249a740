package org.nakhoda.dist.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Changes libraries in place. Who has one open meanwhile keeps what it was. */
public final class JarEditor {
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

    /** Dates lie in the seventeen years after this, which is late enough for every archiver. */
    private static final Instant EARLIEST = Instant.parse("2000-01-01T00:00:00Z");

    private JarEditor() {}

    /** Java archives no class of a signed library, and takes most of a second to check one, though it never asks who signed. */
    public static void unsign(Path jar) throws IOException {
        remove(jar, name -> false);
    }

    /** Takes files out, and with them the signature; a library that has neither is not touched. */
    public static void remove(Path jar, Predicate<String> unwanted) throws IOException {
        Predicate<String> goes = unwanted.or(SIGNATURE.asMatchPredicate());
        try (JarFile names = new JarFile(jar.toFile(), false)) {
            if (names.stream().noneMatch(entry -> goes.test(entry.getName()))) {
                return;
            }
        }
        Path smaller = jar.resolveSibling("." + jar.getFileName() + ".new");
        try (ZipFile content = ZipFile.builder().setPath(jar).get();
                ZipArchiveOutputStream out = new ZipArchiveOutputStream(smaller)) {
            List<ZipArchiveEntry> all = Collections.list(content.getEntriesInPhysicalOrder());
            boolean signed = all.stream().map(ZipArchiveEntry::getName).anyMatch(SIGNATURE.asMatchPredicate());
            for (ZipArchiveEntry entry : all) {
                if (signed && entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    out.putArchiveEntry(new ZipArchiveEntry(entry));
                    withoutDigests(content.getInputStream(entry)).write(out);
                    out.closeArchiveEntry();
                } else if (!goes.test(entry.getName())) {
                    out.addRawArchiveEntry(entry, content.getRawInputStream(entry));
                }
            }
        }
        Files.move(smaller, jar, StandardCopyOption.REPLACE_EXISTING);
    }

    private static Manifest withoutDigests(InputStream text) throws IOException {
        try (text) {
            Manifest manifest = new Manifest(text);
            manifest.getEntries().keySet().removeIf(name -> !name.endsWith("/"));
            return manifest;
        }
    }

    /**
     * A class archive knows its libraries by size and date alone. With a date that follows from the content it holds for the same
     * library built again, and is refused for one that has changed.
     */
    public static void dateByContent(Path jar) throws IOException {
        CRC32 sum = new CRC32();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(jar), sum)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        Files.setLastModifiedTime(jar, FileTime.from(EARLIEST.plusSeconds(sum.getValue() >> 3)));
    }
}
