package org.nakhoda.dist.packaging;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.nakhoda.dist.host.HostPackages;
import org.nakhoda.host.join.VersionCheck;

/**
 * The archive's content as a package of Debian and Ubuntu, with a unit for systemd.
 *
 * <pre>
 * /usr/lib/nakhoda/                   the archive's content
 * /usr/bin/nakhoda                    a link to the launcher in it
 * /usr/bin/kubectl-history            a link to the plugin in it
 * /usr/lib/systemd/system/            nakhoda.service, and what it needs of the scopes of containers
 * /etc/nakhoda/nakhoda.properties     settings, the user's to change
 * /var/cache/nakhoda/                 images, made on this machine from its own busybox
 * </pre>
 */
record DebianPackage(Architecture architecture) {
    static final Path HOME = Path.of("usr/lib/nakhoda");
    static final String UNIT = "usr/lib/systemd/system/nakhoda.service";
    static final String SETTINGS = "etc/nakhoda/nakhoda.properties";

    /** How the names of containers' scopes begin. */
    private static final List<String> RUNTIMES = List.of("cri-containerd", "crio");

    private static final String OF_SCOPES = "nakhoda-containers.conf";
    private static final List<String> SCRIPTS = List.of("postinst", "prerm", "postrm");

    String fileName() {
        return "nakhoda_" + VersionCheck.OURS + "_" + architecture.text() + ".deb";
    }

    /**
     * @param content of the archive
     * @param work a folder for passing things, on the content's file system
     * @return the package, in the target folder
     */
    Path make(Path content, Path work, Path target) throws IOException, InterruptedException {
        Path root = work.resolve("debian");
        lay(content, root);
        Path made = target.resolve(fileName());
        PackageBuilder.run(
                List.of("dpkg-deb", "--root-owner-group", "-Zgzip", "--build", root.toString(), made.toString()));
        return made;
    }

    /** The files as they are to lie on a machine, and what dpkg wants to know, in {@code DEBIAN}. */
    void lay(Path content, Path root) throws IOException, InterruptedException {
        Path home = root.resolve(HOME);
        Files.createDirectories(home.getParent());
        // the same files under two names: there are some hundred megabytes of them, and their dates matter
        PackageBuilder.run(List.of("cp", "--archive", "--link", content.toString(), home.toString()));
        link(home.resolve("images"), "../../../var/cache/nakhoda");
        Files.createDirectories(root.resolve("var/cache/nakhoda"));
        link(root.resolve("usr/bin/nakhoda"), "../lib/nakhoda/nakhoda");
        link(root.resolve("usr/bin").resolve(PackageBuilder.PLUGIN), "../lib/nakhoda/" + PackageBuilder.PLUGIN);
        write(root.resolve(UNIT), resource("nakhoda.service"), "rw-r--r--");
        for (String runtime : RUNTIMES) {
            write(
                    root.resolve(UNIT).resolveSibling(runtime + "-.scope.d").resolve(OF_SCOPES),
                    resource(OF_SCOPES),
                    "rw-r--r--");
        }
        write(root.resolve(SETTINGS), resource("nakhoda.properties"), "rw-r--r--");
        write(root.resolve("DEBIAN/conffiles"), "/" + SETTINGS + "\n", "rw-r--r--");
        write(root.resolve("DEBIAN/control"), control(), "rw-r--r--");
        for (String script : SCRIPTS) {
            write(root.resolve("DEBIAN").resolve(script), resource(script), "rwxr-xr-x");
        }
    }

    /** What the machine must have comes from the distribution's own packages. */
    String control() {
        return """
                Package: nakhoda
                Version: %s
                Architecture: %s
                Maintainer: The Nakhoda project
                Section: admin
                Priority: optional
                Depends: libc6, %s
                Description: Kubernetes cluster, whole
                 API server, scheduler, controllers, node agent, service proxy and cluster DNS,
                 with their state in an embedded PostgreSQL. Unmodified clients of Kubernetes
                 work against it.
                """.formatted(VersionCheck.OURS, architecture.text(), String.join(", ", HostPackages.names()));
    }

    private static void link(Path link, String target) throws IOException {
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, Path.of(target));
    }

    static void write(Path file, String text, String permissions) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    static String resource(String name) throws IOException {
        try (InputStream in = DebianPackage.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
