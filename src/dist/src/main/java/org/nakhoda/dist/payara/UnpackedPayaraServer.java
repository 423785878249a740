package org.nakhoda.dist.payara;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nakhoda.host.process.HostCommand;

/**
 * The unpacked application server. Unpacked, its libraries are on the JVM's own class path: it starts in half the time,
 * and their classes can be archived.
 */
public record UnpackedPayaraServer(Path directory) {
    private static final List<String> OPENS = List.of(
            "java.base/jdk.internal.loader",
            "java.base/jdk.internal.misc",
            "java.base/java.io",
            "java.base/java.lang",
            "java.base/java.net",
            "java.base/java.nio",
            "java.base/java.util",
            "java.base/sun.nio.ch",
            "java.base/sun.net.www.protocol.jar",
            "java.base/sun.net.www.protocol.jrt",
            "java.logging/java.util.logging",
            "java.management/javax.management",
            "java.management/javax.management.openmbean",
            "java.management/sun.management",
            "java.naming/javax.naming.spi",
            "java.rmi/sun.rmi.transport",
            "jdk.management/com.sun.management.internal");
    private static final List<String> EXPORTS =
            List.of("java.base/jdk.internal.ref", "java.naming/com.sun.jndi.ldap", "jdk.naming.dns/com.sun.jndi.dns");

    /** Of a library that both have, the server's is taken, but for these. */
    private static final Pattern NEWER_IN_OURS = Pattern.compile("jackson-annotations|nimbus-jose-jwt|snakeyaml");

    private Path bootJar() {
        return directory.resolve("launch-micro.jar");
    }

    public boolean unpacked() {
        return Files.exists(bootJar()) && Files.isDirectory(directory.resolve("config"));
    }

    /** @param java the java command */
    public void unpack(String java, Path microJar) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        HostCommand.Result result = HostCommand.attempt(
                Duration.ofMinutes(2),
                List.of(java, "-jar", microJar.toString(), "--rootdir", directory.toString(), "--outputlauncher"));
        if (!result.ok() || !unpacked()) {
            throw new IOException("failed to unpack the application server: " + result.output());
        }
    }

    /**
     * JVM options without heap, collector and archive. The class path is relative to the folder that the server is in, where
     * the process has to be started: a class archive keeps it as it is given, and tells classes from there where they come
     * from. The server asks for that, and a folder that was moved would give no answer.
     *
     * @param libraries {@link ExplodedWar#libraries}, and the one with {@link PayaraMain}
     */
    public List<String> jvmOptions(List<Path> libraries) {
        List<String> options = new ArrayList<>();
        OPENS.forEach(p -> options.add("--add-opens=" + p + "=ALL-UNNAMED"));
        EXPORTS.forEach(p -> options.add("--add-exports=" + p + "=ALL-UNNAMED"));
        options.add("-Dfish.payara.micro.BootJar=" + bootJar().toUri());
        options.add("-Dfish.payara.micro.UnpackDir=" + directory);
        options.add("-cp");
        List<Path> classPath = new ArrayList<>(List.of(bootJar()));
        for (Path library : libraries) {
            classPath.add(
                    NEWER_IN_OURS.matcher(library.getFileName().toString()).lookingAt() ? 0 : classPath.size(),
                    library);
        }
        options.add(classPath.stream()
                .map(jar -> directory.getParent().relativize(jar).toString())
                .collect(Collectors.joining(":")));
        return options;
    }

    /** Main class and arguments. */
    public List<String> mainArguments(Path domain, Path application) {
        return List.of(
                PayaraMain.class.getName(),
                "--rootdir",
                domain.toString(),
                "--nocluster",
                "--disablephonehome",
                "--deploy",
                application.toString(),
                "--contextroot",
                "/");
    }
}
