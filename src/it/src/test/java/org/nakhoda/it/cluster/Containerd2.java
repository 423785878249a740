package org.nakhoda.it.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** containerd 2 with its shim, ctr and a runc that knows idmapped mounts, for {@link TestCluster#prepare(String, String, Path)}. */
public final class Containerd2 {
    private Containerd2() {}

    /** runc needs a C compiler, and the package libseccomp-dev to have seccomp. */
    public static synchronized Path programs() {
        Path programs = GoTools.of("runtimes");
        String tags = "-tags=" + (Files.exists(Path.of("/usr/include/seccomp.h")) ? "seccomp" : "");
        new Shell(List.of(), Map.of("CGO_ENABLED", "1"), TestCluster.HOME.resolve("src/it/runtimes/runc"))
                .run(
                        Duration.ofMinutes(20),
                        "",
                        List.of("go", "build", "-buildvcs=false", tags, "-ldflags=-s -w", "-o", programs + "/", "tool"))
                .orFail();
        return programs;
    }
}
