package org.nakhoda.dist.packaging;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.nakhoda.dist.host.JarEditor;

/**
 * The WAR that people copy into their servers: the build's own, a third smaller. Each library is compressed as a whole instead of class
 * by class, has no native parts that are never loaded, and says that it has nothing for a server to find.
 */
record StandaloneWar(Architecture architecture) {
    static final String NAME = "nakhoda.war";

    /**
     * OpenSSL for Ratis, which is told to use Java's TLS; key derivations for Java 25, at which GlassFish's search fails loudly; and the
     * database driver's offer, which servers take up for all their applications.
     */
    private static final Pattern UNUSED =
            Pattern.compile("META-INF/(native/.*tcnative|services/java.sql.Driver|versions/25/org/bouncycastle/).*");

    /** What tells a server that it need not search a library: CDI's word for it, and an index of Jandex, version 3, without classes. */
    private static final Map<String, byte[]> NOTHING_TO_FIND = new TreeMap<>(Map.of(
            "META-INF/beans.xml",
                    "<beans xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0' bean-discovery-mode='none'/>"
                            .getBytes(StandardCharsets.UTF_8),
            "META-INF/jandex.idx", HexFormat.of().parseHex("babe1f1503000000")));

    void make(Path built, Sbom sbom, Path target) throws IOException {
        Path library = Files.createTempFile(target.getParent(), "library", ".jar");
        Path plain = Files.createTempFile(target.getParent(), "plain", ".jar");
        try (ZipFile war = new ZipFile(built.toFile());
                ZipOutputStream out = open(target)) {
            for (ZipEntry entry : Collections.list(war.entries())) {
                out.putNextEntry(like(entry));
                try (InputStream in = war.getInputStream(entry)) {
                    if (entry.getName().endsWith(".jar")) {
                        Files.copy(in, library, StandardCopyOption.REPLACE_EXISTING);
                        JarEditor.remove(
                                library,
                                name -> UNUSED.matcher(name).matches()
                                        || !new NativeLibraryFilter(architecture).isOfUse(name));
                        uncompress(library, entry.getName().contains("/nakhoda-"), plain);
                        Files.copy(plain, out);
                    } else {
                        in.transferTo(out);
                    }
                }
            }
            ZipEntry bill = new ZipEntry("META-INF/" + Sbom.FILE);
            bill.setTime(0);
            out.putNextEntry(bill);
            sbom.writeTo(out);
        } finally {
            Files.delete(library);
            Files.delete(plain);
        }
    }

    private static ZipOutputStream open(Path file) throws IOException {
        return new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
    }

    private static void uncompress(Path library, boolean ours, Path target) throws IOException {
        try (ZipFile jar = new ZipFile(library.toFile());
                ZipOutputStream out = open(target)) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                ZipEntry stored = like(entry);
                stored.setMethod(ZipEntry.STORED);
                stored.setSize(entry.getSize());
                stored.setCrc(entry.getCrc());
                out.putNextEntry(stored);
                try (InputStream in = jar.getInputStream(entry)) {
                    in.transferTo(out);
                }
            }
            if (!ours) {
                for (Map.Entry<String, byte[]> sign : NOTHING_TO_FIND.entrySet()) {
                    if (jar.getEntry(sign.getKey()) == null) {
                        ZipEntry entry = new ZipEntry(sign.getKey());
                        entry.setTime(0);
                        out.putNextEntry(entry);
                        out.write(sign.getValue());
                    }
                }
            }
        }
    }

    private static ZipEntry like(ZipEntry entry) {
        ZipEntry other = new ZipEntry(entry.getName());
        other.setTime(entry.getTime());
        return other;
    }
}
