package org.nakhoda.dist.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryFilterTest {
    private static final String CLASS = "io/netty/Some.class";
    private static final List<String> LIBRARIES = List.of(
            "META-INF/native/libnetty_tcnative_linux_x86_64.so",
            "META-INF/native/libnetty_tcnative_linux_aarch_64.so",
            "META-INF/native/libnetty_tcnative_osx_x86_64.jnilib",
            "META-INF/native/netty_tcnative_windows_x86_64.dll",
            "com/sun/jna/linux-x86-64/libjnidispatch.so",
            "com/sun/jna/linux-aarch64/libjnidispatch.so",
            "com/sun/jna/linux-x86/libjnidispatch.so",
            "com/sun/jna/freebsd-x86-64/libjnidispatch.so",
            "org/jline/nativ/Linux/arm64/libjlinenative.so",
            "org/jline/nativ/FreeBSD/x86_64/libjlinenative.so");

    @TempDir
    private Path folder;

    @Test
    void a_package_keeps_the_native_libraries_of_its_own_architecture_and_all_that_is_not_native() throws IOException {
        Path jar = jar("netty.jar");

        new NativeLibraryFilter(Architecture.AMD64).keepIn(folder);

        assertThat(entries(jar))
                .containsExactly(
                        CLASS,
                        "META-INF/native/libnetty_tcnative_linux_x86_64.so",
                        "com/sun/jna/linux-x86-64/libjnidispatch.so");
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            assertThat(zip.getInputStream(zip.getEntry(CLASS))).hasContent(CLASS);
        }
    }

    @Test
    void arm64_is_one_more_archive_also_for_libraries_that_are_set_aside() throws IOException {
        Path jar = jar("ratis.jar.aside");

        new NativeLibraryFilter(Architecture.ARM64).keepIn(folder);

        assertThat(entries(jar))
                .containsExactly(
                        CLASS,
                        "META-INF/native/libnetty_tcnative_linux_aarch_64.so",
                        "com/sun/jna/linux-aarch64/libjnidispatch.so",
                        "org/jline/nativ/Linux/arm64/libjlinenative.so");
    }

    @Test
    void packages_are_named_as_debian_and_kubernetes_name_the_architecture() {
        assertThat(PackageBuilder.name(Architecture.of("aarch64"))).isEqualTo("nakhoda-0.1.0-linux-arm64");
        assertThat(new DebianPackage(Architecture.of("amd64")).fileName()).isEqualTo("nakhoda_0.1.0_amd64.deb");
    }

    private Path jar(String name) throws IOException {
        Path jar = folder.resolve(name);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String entry :
                    Stream.concat(Stream.of(CLASS), LIBRARIES.stream()).toList()) {
                out.putNextEntry(new ZipEntry(entry));
                out.write(entry.getBytes(java.nio.charset.StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    private static List<String> entries(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }
}
