package org.nakhoda.dist.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The Java with which the cluster's processes run: the launcher's own, which the script has picked. */
public final class JavaRuntime {
    private JavaRuntime() {}

    public static String command() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** From 25 on an archive holds loaded and linked classes and profiles, before that parsed ones. */
    private static boolean aheadOfTime() {
        return Runtime.version().feature() >= 25;
    }

    /**
     * The flags that use a class archive, none if it was not made. Its machine code is left out: that is for the processor on which
     * the archive was made, and Java runs it on any other, where it may be an illegal instruction.
     */
    public static List<String> classArchive(Path archive) {
        if (!Files.isRegularFile(archive)) {
            return List.of();
        }
        return aheadOfTime()
                ? List.of(
                        "-XX:AOTCache=" + archive,
                        "-Xlog:aot=off",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-AOTAdapterCaching")
                : List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off");
    }

    /** The flag that makes a class archive when the process ends. */
    public static String archiveOutput(Path archive) {
        return (aheadOfTime() ? "-XX:AOTCacheOutput=" : "-XX:ArchiveClassesAtExit=") + archive;
    }

    /** Flags by which a process gives back to the system what its compilers have used for a moment, where this Java has them. */
    static List<String> thrifty() {
        return Runtime.version().feature() >= 22 ? List.of("-XX:TrimNativeHeapInterval=30000") : List.of();
    }

    /** Object headers of 8 bytes instead of 12, where this Java has them. A class archive is tied to the choice. */
    static List<String> compactHeaders() {
        return Runtime.version().feature() >= 25 ? List.of("-XX:+UseCompactObjectHeaders") : List.of();
    }

    /** Flags for small processes that should start at once and stay small. */
    public static List<String> small(String heap) {
        return new ArrayList<>(List.of("-Xmx" + heap, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    }
}
