package org.nakhoda.dist.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.process.HostCommand;

/** A Java runtime with no more than the cluster's processes use. */
record JlinkRuntime(Path jdk) {
    /**
     * What the libraries name, and what they look for by reflection: the application server asks for beans (java.desktop),
     * agents (java.instrument) and login (java.security.jgss) when it boots.
     */
    static final List<String> MODULES = List.of(
            "java.compiler",
            "java.desktop",
            "java.instrument",
            "java.logging",
            "java.management",
            "java.management.rmi",
            "java.naming",
            "java.net.http",
            "java.prefs",
            "java.rmi",
            "java.scripting",
            "java.security.jgss",
            "java.security.sasl",
            "java.sql",
            "java.transaction.xa",
            "java.xml",
            "java.xml.crypto",
            "jdk.httpserver",
            "jdk.jfr",
            "jdk.management",
            "jdk.naming.dns",
            "jdk.net",
            "jdk.unsupported",
            "jdk.zipfs");

    /** @throws UserErrorException if this Java cannot make others */
    void link(Path target) throws IOException, InterruptedException, UserErrorException {
        Path jlink = jdk.resolve("bin/jlink");
        if (!Files.isExecutable(jlink)) {
            throw new UserErrorException(
                    jdk + " has no jlink, which is needed to build the package's Java runtime; install a full"
                            + " JDK and set JAVA_HOME (the newest JDK found is used)");
        }
        HostCommand.Result result = HostCommand.attempt(
                Duration.ofMinutes(10),
                List.of(
                        jlink.toString(),
                        "--output",
                        target.toString(),
                        "--add-modules",
                        String.join(",", MODULES),
                        "--strip-debug",
                        "--no-header-files",
                        "--no-man-pages",
                        // class archives are named after the whole version, which stands there
                        "--release-info",
                        jdk.resolve("release").toString()));
        if (!result.ok()) {
            throw new UserErrorException("jlink failed: " + result.output().strip());
        }
    }
}
