package org.nakhoda.dist.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.host.HostPackages;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

/** The real launcher with a Java beside it that only says how it was called. */
class PackagesTest {
    private static final Path LAUNCHER = Path.of("../../nakhoda");
    private static final DebianPackage DEBIAN = new DebianPackage(Architecture.AMD64);

    @TempDir
    private Path folder;

    private Path content;

    @BeforeEach
    void makeSmallPackage() throws IOException {
        content = folder.resolve(PackageBuilder.name(Architecture.AMD64));
        Files.createDirectories(content.resolve("lib"));
        Files.copy(LAUNCHER, content.resolve("nakhoda"));
        PackageBuilder.addPlugin(content);
        Files.writeString(content.resolve("lib/launcher.jar"), "");
        Files.createDirectories(content.resolve("cds"));
        Files.writeString(content.resolve("cds/launcher-25.0.3+9-LTS.jsa"), "");
        Path java = content.resolve("runtime/bin/java");
        Files.createDirectories(java.getParent());
        Files.writeString(java, "#!/bin/sh\necho \"$0\" \"$@\"\n");
        Files.writeString(
                content.resolve("runtime/release"), "JAVA_RUNTIME_VERSION=\"25.0.3+9-LTS\"\nJAVA_VERSION=\"25.0.3\"\n");
        for (Path program : List.of(java, content.resolve("nakhoda"))) {
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Test
    void the_launcher_of_a_package_takes_its_own_java_with_its_class_archive_and_builds_nothing() throws Exception {
        Path home = content.toRealPath();
        Path link = Files.createSymbolicLink(folder.resolve("link"), content.resolve("nakhoda"));

        HostCommand.Result result = HostCommand.attempt(link.toString(), "up", "--api-port", "7443");

        assertThat(result.output())
                .startsWith(home.resolve("runtime/bin/java") + " ")
                .contains("-XX:AOTCache=" + home.resolve("cds/launcher-25.0.3+9-LTS.jsa") + " ")
                .contains("-Dnakhoda.dist=" + home + " ", "-cp " + home.resolve("lib/launcher.jar") + " ")
                .endsWith("org.nakhoda.dist.Nakhoda up --api-port 7443\n");
    }

    @Test
    void the_archive_holds_one_folder_of_roots_files_with_their_permissions() throws Exception {
        Path archive = folder.resolve("archive.tar.gz");

        PackageBuilder.pack(content, archive);

        Map<String, TarArchiveEntry> entries = new TreeMap<>();
        try (InputStream in = Files.newInputStream(archive);
                TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(in))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                entries.put(entry.getName(), entry);
            }
        }
        assertThat(entries.keySet()).allMatch(name -> name.startsWith("nakhoda-0.1.0-linux-amd64/"));
        TarArchiveEntry launcher = entries.get("nakhoda-0.1.0-linux-amd64/nakhoda");
        assertThat(launcher.getMode() & 0777).isEqualTo(0755);
        assertThat(entries.get("nakhoda-0.1.0-linux-amd64/kubectl-history").getMode() & 0777)
                .isEqualTo(0755);
        assertThat(launcher.getLongUserId()).isZero();
        // by the dates of its files Java knows whether a class archive is theirs
        assertThat(launcher.getLastModifiedTime().toInstant().getEpochSecond())
                .isEqualTo(Files.getLastModifiedTime(content.resolve("nakhoda"))
                        .toInstant()
                        .getEpochSecond());
    }

    @Test
    void the_debian_package_asks_for_what_a_node_needs_of_its_machine() throws Exception {
        assumeTrue(HostCommand.find("dpkg-deb").isPresent(), "packages of Debian are made on Debian");

        Path made = DEBIAN.make(content, folder.resolve("work"), folder);

        assertThat(made).hasFileName("nakhoda_0.1.0_amd64.deb");
        assertThat(HostCommand.attempt("dpkg-deb", "--field", made.toString(), "Architecture", "Depends")
                        .lines())
                .containsExactly("Architecture: amd64", "Depends: libc6, " + String.join(", ", HostPackages.names()));
        assertThat(HostCommand.attempt("dpkg-deb", "--contents", made.toString())
                        .lines())
                .anyMatch(line -> line.matches("-rwxr-xr-x root/root .* ./usr/lib/nakhoda/nakhoda"))
                .anyMatch(line -> line.matches("l.* ./usr/bin/nakhoda -> ../lib/nakhoda/nakhoda"))
                .anyMatch(line -> line.matches("l.* ./usr/bin/kubectl-history -> ../lib/nakhoda/kubectl-history"))
                .anyMatch(line -> line.matches("-rw-r--r-- root/root .* ./etc/nakhoda/nakhoda.properties"));
    }

    @Test
    void the_scopes_of_containers_outlast_the_unit_and_end_as_a_whole() throws Exception {
        DEBIAN.lay(content, folder.resolve("root"));
        Path unit = folder.resolve("root").resolve(DebianPackage.UNIT);

        assertThat(Files.readAllLines(unit.resolveSibling("cri-containerd-.scope.d/nakhoda-containers.conf")))
                .contains("Before=" + unit.getFileName(), "OOMPolicy=kill");
    }

    @Test
    void systemd_follows_the_supervisor_and_lets_pods_outlive_the_unit() throws Exception {
        DEBIAN.lay(content, folder.resolve("root"));
        List<String> unit = Files.readAllLines(folder.resolve("root").resolve(DebianPackage.UNIT));

        Path run = new DataDirectoryLayout(Path.of("/var/lib/nakhoda")).run();
        assertThat(unit)
                .contains(
                        "Type=forking",
                        "PIDFile=" + run.resolve(PidFile.SUPERVISOR + ".pid"),
                        "KillMode=process",
                        "SuccessExitStatus=143",
                        "Delegate=yes")
                .anyMatch(line -> line.startsWith("ExecStop=-/usr/bin/nakhoda down --keep-pods"));
        // of which systemd reads the first line, and wants a number there
        long self = ProcessHandle.current().pid();
        new PidFile(folder, PidFile.SUPERVISOR).write(ProcessRef.of(self).orElseThrow());
        assertThat(Files.readAllLines(folder.resolve(PidFile.SUPERVISOR + ".pid"))
                        .get(0))
                .isEqualTo(Long.toString(self));
    }
}
