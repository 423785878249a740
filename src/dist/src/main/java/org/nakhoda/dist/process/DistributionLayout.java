package org.nakhoda.dist.process;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.dist.payara.ExplodedWar;
import org.nakhoda.dist.payara.UnpackedPayaraServer;
import org.nakhoda.host.join.VersionCheck;

/**
 * What the build made, in one folder.
 *
 * <pre>
 * lib/        the jars of launcher and node agent
 * payara-micro.jar
 * payara/     the application server, unpacked, shared by every cluster of this machine
 * apiserver.war and apiserver/, the web application unpacked
 * postgres/   the programs of the embedded PostgreSQL, once a cluster has unpacked them
 * images/     OCI archives
 * cds/        class archives, by Java version
 * </pre>
 *
 * @param home the repository or installation, for messages
 */
public record DistributionLayout(Path home, Path root) {

    /** System properties set by the script. */
    public static final String HOME_PROPERTY = "nakhoda.home";

    public static final String ROOT_PROPERTY = "nakhoda.dist";

    public static DistributionLayout current() {
        String home = System.getProperty(HOME_PROPERTY);
        String root = System.getProperty(ROOT_PROPERTY);
        if (home == null || root == null) {
            throw new IllegalStateException(
                    "start the launcher with the `nakhoda` script, which sets the location of the distribution");
        }
        return new DistributionLayout(Path.of(home), Path.of(root));
    }

    public Path library() {
        return root.resolve("lib");
    }

    public Path payara() {
        return root.resolve("payara");
    }

    public Path payaraMicro() {
        return root.resolve("payara-micro.jar");
    }

    public Path apiServerArchive() {
        return root.resolve("apiserver.war");
    }

    public Path apiServer() {
        return root.resolve("apiserver");
    }

    public Path postgres() {
        return root.resolve("postgres");
    }

    public Path images() {
        return root.resolve("images");
    }

    /** Unpacks the application server and the application unless that was done; several starts may ask for it at once. */
    public void unpack() throws IOException, InterruptedException {
        UnpackedPayaraServer server = new UnpackedPayaraServer(payara());
        ExplodedWar application = application();
        // whoever finds all there needs no lock, nor the right to write where another user has built
        if (server.unpacked() && application.unpacked()) {
            return;
        }
        Path lockFile = root().resolve("prepare.lock");
        try (RandomAccessFile file = new RandomAccessFile(lockFile.toFile(), "rw");
                var lock = file.getChannel().lock()) {
            if (!server.unpacked()) {
                server.unpack(JavaRuntime.command(), payaraMicro());
            }
            if (!application.unpacked()) {
                application.unpack();
            }
        }
    }

    /** Records that from now on this build runs the cluster. */
    public void markAsRunning(DataDirectoryLayout layout) throws IOException {
        PrivateFiles.write(runningBuild(layout), identity());
    }

    /** Whether this build is the one that last started the cluster. */
    public boolean runs(DataDirectoryLayout layout) throws IOException {
        return Files.exists(runningBuild(layout))
                && Files.readString(runningBuild(layout)).equals(identity());
    }

    private static Path runningBuild(DataDirectoryLayout layout) {
        return layout.run().resolve("build");
    }

    /** Tells this build at this place from every other; it costs no more than a look at the files' dates. */
    String identity() throws IOException {
        StringBuilder identity = new StringBuilder(VersionCheck.OURS + " in " + root + "\n");
        // unpacked, the application has the date of its archive
        List<Path> parts =
                new ArrayList<>(List.of(Files.exists(apiServerArchive()) ? apiServerArchive() : apiServer()));
        parts.addAll(libraries());
        for (Path part : parts) {
            identity.append(Files.getLastModifiedTime(part).toInstant().getEpochSecond())
                    .append(' ')
                    .append(part.getFileName())
                    .append('\n');
        }
        return identity.toString();
    }

    /** Where class archives are, one file for each process and Java version. */
    public Path classArchive(String process) {
        return root.resolve("cds").resolve(process + "-" + Runtime.version() + ".jsa");
    }

    /** Every library in a stable order: class archives depend on it. */
    public String classPath() {
        return classPath(library());
    }

    /** The libraries of the unpacked web application, for what is to run of it in a process of its own. */
    public String applicationClassPath() {
        return classPath(apiServer().resolve("WEB-INF").resolve("lib"));
    }

    private static String classPath(Path libraries) {
        return jars(libraries).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Those of launcher and agent. */
    public List<Path> libraries() {
        return jars(library());
    }

    /** The WAR, and where it is unpacked. */
    public ExplodedWar application() {
        return new ExplodedWar(apiServerArchive(), apiServer());
    }

    private static List<Path> jars(Path libraries) {
        try (Stream<Path> jars = Files.list(libraries)) {
            return jars.sorted().toList();
        } catch (IOException e) {
            throw new IllegalStateException("cannot read " + libraries + "; rebuild with `./nakhoda build`", e);
        }
    }
}
