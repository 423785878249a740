package org.nakhoda.dist.cluster;

import java.nio.file.Path;
import java.util.List;
import org.nakhoda.dist.host.JarEditor;
import org.nakhoda.dist.image.BundledImages;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;

/** Prepares, once for each build, what every start uses. */
public final class DistributionSetup {
    public static final String LAUNCHER = "launcher";

    /** The processes that have a class archive. */
    public static final List<String> ARCHIVED = List.of(LAUNCHER, ClusterProcessSpecs.MASTER, ClusterProcessSpecs.NODE);

    private final DistributionLayout distribution;
    private final ProgressReporter progress;

    public DistributionSetup(DistributionLayout distribution, ProgressReporter progress) {
        this.distribution = distribution;
        this.progress = progress;
    }

    /** @param buildArchives whether to build missing or outdated class archives, which takes minutes; outdated ones are always deleted */
    public void run(boolean buildArchives) throws Exception {
        distribution.unpack();
        for (Path library : distribution.libraries()) {
            JarEditor.unsign(library);
        }
        if (BundledImages.staticBusybox().isPresent()) {
            progress.step("images", () -> {
                BundledImages.assemble(distribution.images());
                return "";
            });
        }
        ClassArchiveBuilder archives = new ClassArchiveBuilder(distribution);
        if (archives.areCurrent()) {
            return;
        }
        archives.delete();
        if (buildArchives) {
            progress.step("class archives (one warm-up run)", archives::make);
        } else {
            progress.say(
                    "For faster starts, run `./nakhoda build` once: it also builds the JVM class archives (2 to 3 minutes).");
        }
    }
}
