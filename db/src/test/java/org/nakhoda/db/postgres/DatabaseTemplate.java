package org.nakhoda.db.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An empty database with its programs, made once for all tests of a JVM. To unpack and make them takes as long as many a test;
 * a test that does not ask how they are made begins with a copy.
 */
public final class DatabaseTemplate {
    private static final Path TEMPLATE = make();

    private DatabaseTemplate() {}

    private static Path make() {
        try {
            Path template = TestReplicas.folder("database-template-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(template)));
            PostgresDirectory.prepare(template, Optional.empty());
            return template;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static void delete(Path template) {
        try {
            PostgresBinaries.delete(template);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * For a server that has none of its own yet.
     *
     * @return the folder, which holds the database now
     */
    public static Path in(Path home) {
        programsIn(home);
        copyDataTo(home);
        return home;
    }

    /** For a member whose database comes from another: programs and password alone. */
    public static void programsIn(Path home) {
        Path programs = Path.of("bin-" + PostgresBinaries.version());
        try {
            Files.createDirectories(home);
            Files.createSymbolicLink(home.resolve(programs), TEMPLATE.resolve(programs));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        copy("password", home);
    }

    static void copyDataTo(Path home) {
        copy("data", home);
    }

    /** With its owner, which Java's own copy does not keep for folders. */
    private static void copy(String name, Path home) {
        try {
            int status = new ProcessBuilder("cp", "-a", TEMPLATE.resolve(name).toString(), home.toString())
                    .inheritIO()
                    .start()
                    .waitFor();
            if (status != 0) {
                throw new IllegalStateException("cp of " + name + " to " + home + " ended with " + status);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
