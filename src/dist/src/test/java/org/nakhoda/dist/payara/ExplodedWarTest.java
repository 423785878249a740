package org.nakhoda.dist.payara;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplodedWarTest {
    private static final String DESCRIPTOR = "WEB-INF/payara-web.xml";
    private static final Map<String, String> CONTENTS = Map.of(
            DESCRIPTOR,
            "<payara-web-app><class-loader delegate=\"false\"/></payara-web-app>",
            "WEB-INF/lib/nakhoda-scheduler-1.jar",
            zipped(Map.of("Bean.class", "Ljakarta/ejb/Singleton;", "Plugin.class", "plain")),
            "WEB-INF/classes/Pipeline.class",
            "plain",
            "WEB-INF/lib/jackson-core-3.jar",
            zipped(Map.of("Parser.class", "plain")),
            "WEB-INF/lib/hibernate-core-6.jar",
            zipped(Map.of("Session.class", "Ljakarta/enterprise/Event;")));

    @TempDir
    private Path folder;

    @Test
    void the_server_sees_beans_alone_and_all_else_is_found_by_a_class_loader() throws IOException {
        ExplodedWar application = application(CONTENTS);

        application.unpack();

        Path libraries = application.directory().resolve("WEB-INF/lib");
        assertThat(application.directory().resolve("WEB-INF/classes").toFile().list())
                .containsExactly("Bean.class");
        assertThat(libraries).isDirectoryNotContaining("glob:**.jar");
        assertThat(application.libraries())
                .map(library -> library.getFileName().toString())
                .containsExactly(
                        "hibernate-core-6.jar.aside",
                        "jackson-core-3.jar.aside",
                        "nakhoda-apiserver.jar.aside",
                        "nakhoda-scheduler-1.jar.aside");
    }

    @Test
    void a_library_keeps_its_date_for_as_long_as_it_keeps_its_content() throws IOException {
        Map<String, String> changed = new HashMap<>(CONTENTS);
        changed.put("WEB-INF/classes/Pipeline.class", "plaid");

        FileTime first = dateOfOurClasses(CONTENTS);

        assertThat(dateOfOurClasses(changed)).isNotEqualTo(first);
        assertThat(dateOfOurClasses(CONTENTS)).isEqualTo(first);
    }

    private FileTime dateOfOurClasses(Map<String, String> contents) throws IOException {
        ExplodedWar application = application(contents);
        application.unpack();
        return Files.getLastModifiedTime(application.directory().resolve("WEB-INF/lib/nakhoda-apiserver.jar.aside"));
    }

    @Test
    void a_signed_library_loses_its_signature_and_nothing_else() throws IOException {
        String manifest = "Manifest-Version: 1.0\nMulti-Release: true\n\nName: A.class\nSHA-256-Digest: AA==\n\n";
        ExplodedWar application = application(Map.of(
                "WEB-INF/lib/a.jar",
                zipped(Map.of(
                        JarFile.MANIFEST_NAME,
                        manifest,
                        "META-INF/A.SF",
                        "",
                        "META-INF/A.DSA",
                        "",
                        "A.class",
                        "plain"))));

        application.unpack();

        try (JarFile jar = new JarFile(application.libraries().get(0).toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName)).containsExactlyInAnyOrder(JarFile.MANIFEST_NAME, "A.class");
            assertThat(jar.isMultiRelease()).isTrue();
            assertThat(jar.getManifest().getEntries()).isEmpty();
        }
    }

    @Test
    void it_is_unpacked_again_only_when_the_archive_is_newer() throws IOException {
        ExplodedWar application = application(CONTENTS);
        assertThat(application.unpacked()).isFalse();

        application.unpack();
        assertThat(application.unpacked()).isTrue();

        Files.setLastModifiedTime(
                application.archive(), FileTime.from(Instant.now().plusSeconds(5)));
        assertThat(application.unpacked()).isFalse();
    }

    @Test
    void what_lay_there_before_is_gone() throws IOException {
        ExplodedWar application = application(CONTENTS);
        Path old = application.directory().resolve("WEB-INF/lib/jackson-core-2.jar.aside");
        Files.createDirectories(old.getParent());
        Files.writeString(old, "old");

        application.unpack();

        assertThat(old).doesNotExist();
    }

    @Test
    void an_archive_that_reaches_outside_itself_is_refused() throws IOException {
        ExplodedWar application = application(Map.of("../outside", "x"));

        assertThatThrownBy(application::unpack).isInstanceOf(IOException.class).hasMessageContaining("../outside");
        assertThat(folder.resolve("outside")).doesNotExist();
    }

    private ExplodedWar application(Map<String, String> contents) throws IOException {
        Path archive =
                Files.writeString(folder.resolve("apiserver.war"), zipped(contents), StandardCharsets.ISO_8859_1);
        return new ExplodedWar(archive, folder.resolve("apiserver"));
    }

    /** A character for each byte. */
    private static String zipped(Map<String, String> contents) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> entry : contents.entrySet()) {
                ZipEntry dated = new ZipEntry(entry.getKey());
                // as in the build's archives, all of one date
                dated.setTime(Instant.parse("2026-01-01T00:00:00Z").toEpochMilli());
                zip.putNextEntry(dated);
                zip.write(entry.getValue().getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }
}
