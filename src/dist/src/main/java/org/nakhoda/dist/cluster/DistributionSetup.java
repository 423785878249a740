package org.nakhoda.dist.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import org.nakhoda.dist.image.BundledImages;
import org.nakhoda.dist.payara.PayaraServer;
import org.nakhoda.dist.payara.WebApplication;
import org.nakhoda.dist.progress.ProgressReporter;

/** Prepares, once for each build, what every start uses. */
public final class DistributionSetup {
    public static final String LAUNCHER = "launcher";

    /** The processes that have a class archive. */
    public static final List<String> ARCHIVED = List.of(LAUNCHER, ClusterProcesses.MASTER, ClusterProcesses.NODE);

    private final Distribution distribution;
    private final ProgressReporter progress;

    public DistributionSetup(Distribution distribution, ProgressReporter progress) {
        this.distribution = distribution;
        this.progress = progress;
    }

    public void run() throws Exception {
        unpack(distribution);
        if (BundledImages.staticBusybox().isPresent()) {
            progress.step("images", () -> {
                BundledImages.assemble(distribution.images());
                return "";
            });
        }
        ClassArchives archives = new ClassArchives(distribution);
        if (!archives.areCurrent()) {
            progress.step("class archives (one warm-up run)", archives::make);
        }
    }

    /** Unpacks the application server and the application unless that was done; several starts may ask for it at once. */
    static void unpack(Distribution distribution) throws IOException, InterruptedException {
        PayaraServer server = new PayaraServer(distribution.payara());
        WebApplication application = distribution.application();
        // whoever finds all there needs no lock, nor the right to write where another user has built
        if (server.unpacked() && application.unpacked()) {
            return;
        }
        Path lockFile = distribution.root().resolve("prepare.lock");
        try (RandomAccessFile file = new RandomAccessFile(lockFile.toFile(), "rw");
                var lock = file.getChannel().lock()) {
            if (!server.unpacked()) {
                server.unpack(JavaRuntime.command(), distribution.payaraMicro());
            }
            if (!application.unpacked()) {
                application.unpack();
            }
        }
    }
}
