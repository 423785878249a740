package org.nakhoda.dist.packaging;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.nakhoda.dist.cluster.DistributionSetup;
import org.nakhoda.dist.payara.ExplodedWar;
import org.nakhoda.dist.payara.UnpackedPayaraServer;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.host.join.VersionCheck;
import org.nakhoda.host.process.HostCommand;

/**
 * Makes the packages of a build. Their content is the build's own, unpacked, with a Java runtime beside it and with class
 * archives that this runtime has made in place: they hold wherever the folder is moved, as long as its files keep their dates.
 */
public final class PackageBuilder {
    /** Beside the launcher; kubectl finds it by this name on the PATH. */
    static final String PLUGIN = "kubectl-history";

    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    /** What preparing leaves behind that is of this machine. */
    private static final List<String> OF_THIS_MACHINE = List.of("images", "warm-up.log", "prepare.lock");

    private final DistributionLayout build;
    private final Architecture architecture;
    private final ProgressReporter progress;

    public PackageBuilder(DistributionLayout build, ProgressReporter progress) {
        this.build = build;
        this.architecture = Architecture.current();
        this.progress = progress;
    }

    /** @param target the folder for the packages */
    public void run(Path target) throws Exception {
        war(target);
        Path work = target.resolve("package");
        DirectoryTreeOperations.delete(work);
        Path content = work.resolve(name(architecture));
        Files.createDirectories(content);
        progress.step("Java runtime", () -> {
            new JlinkRuntime(Path.of(System.getProperty("java.home"))).link(content.resolve("runtime"));
            return "";
        });
        progress.step("content", () -> {
            fill(content);
            addSbom(content);
            return "";
        });
        progress.step("class archives", () -> prepare(content));
        Path archive = target.resolve(name(architecture) + ".tar.gz");
        progress.step("archive", () -> {
            pack(content, archive);
            return size(archive);
        });
        if (HostCommand.find("dpkg-deb").isEmpty()) {
            progress.say("no Debian package: this machine has no dpkg-deb");
        } else {
            progress.step("Debian package", () -> size(new DebianPackage(architecture).make(content, work, target)));
        }
        DirectoryTreeOperations.delete(work);
    }

    /** Only the WAR. */
    public void war(Path target) throws Exception {
        Path war = Files.createDirectories(target).resolve(StandaloneWar.NAME);
        progress.step("WAR", () -> {
            new StandaloneWar(architecture)
                    .make(build.apiServerArchive(), Sbom.ofWar(build.home(), build.apiServerArchive()), war);
            return size(war);
        });
    }

    /** Also the name of the folder in the archive. */
    static String name(Architecture architecture) {
        return "nakhoda-" + VersionCheck.OURS + "-linux-" + architecture.text();
    }

    /** The launcher, and what the first start would otherwise have to unpack. */
    void fill(Path content) throws IOException, InterruptedException {
        for (String file : List.of("nakhoda", "LICENSE")) {
            copy(build.home().resolve(file), content.resolve(file));
        }
        addPlugin(content);
        copy(build.library(), content.resolve("lib"));
        UnpackedPayaraServer server = new UnpackedPayaraServer(content.resolve("payara"));
        server.unpack(Path.of(System.getProperty("java.home"), "bin", "java").toString(), build.payaraMicro());
        new ExplodedWar(build.apiServerArchive(), content.resolve("apiserver")).unpack();
        new NativeLibraryFilter(architecture).keepIn(content);
    }

    private void addSbom(Path content) throws IOException {
        Sbom sbom = Sbom.ofWar(build.home(), build.apiServerArchive());
        sbom.addMavenBom(build.root().resolveSibling("bom.json"));
        sbom.addEmbeddedLibraries(build.payaraMicro());
        sbom.addJavaRuntime(Runtime.version());
        try (OutputStream out = Files.newOutputStream(content.resolve(Sbom.FILE))) {
            sbom.writeTo(out);
        }
    }

    static void addPlugin(Path content) throws IOException {
        DebianPackage.write(content.resolve(PLUGIN), DebianPackage.resource(PLUGIN), "rwxr-xr-x");
    }

    private static void copy(Path from, Path to) throws IOException, InterruptedException {
        run(List.of("cp", "--recursive", "--preserve=mode,timestamps", from.toString(), to.toString()));
    }

    /** By the package's own launcher and Java: what they cannot do now, they could not do elsewhere. */
    private static String prepare(Path content) throws IOException, InterruptedException {
        String said = run(List.of(content.resolve("nakhoda").toString(), "prepare"));
        for (String process : DistributionSetup.ARCHIVED) {
            if (!Files.exists(new DistributionLayout(content, content).classArchive(process))) {
                throw new IOException("failed to create the class archive of the " + process + ":\n" + said.strip());
            }
        }
        for (String name : OF_THIS_MACHINE) {
            Path left = content.resolve(name);
            if (Files.isDirectory(left)) {
                DirectoryTreeOperations.delete(left);
            } else {
                Files.deleteIfExists(left);
            }
        }
        return "";
    }

    static void pack(Path content, Path archive) throws IOException, InterruptedException {
        run(List.of(
                "tar",
                "--create",
                "--gzip",
                "--owner=root:0",
                "--group=root:0",
                "--sort=name",
                "--file=" + archive,
                "--directory=" + content.getParent(),
                content.getFileName().toString()));
    }

    /** @return what it printed */
    static String run(List<String> command) throws IOException, InterruptedException {
        HostCommand.Result result = HostCommand.attempt(TIMEOUT, command);
        if (!result.ok()) {
            throw new IOException(
                    String.join(" ", command) + " failed: " + result.output().strip());
        }
        return result.output();
    }

    private static String size(Path file) throws IOException {
        return file + ", " + (Files.size(file) >> 20) + " MiB";
    }
}
