package org.nakhoda.dist.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.nakhoda.client.host.DataDirectoryLayout;
import org.nakhoda.client.host.PidFile;
import org.nakhoda.client.host.PrivateFiles;
import org.nakhoda.client.host.UserErrorException;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.supervise.Supervisor;

/**
 * Replaces another build whose processes run this data directory's cluster: an older version, or the same one in another place. An upgrade
 * is that its successor ends them and starts its own; the runtime, which is the machine's, keeps the pods.
 */
public final class InPlaceUpgrade {
    private static final List<String> COMPONENTS =
            List.of(Supervisor.COMPONENT, ClusterProcesses.NODE, ClusterProcesses.MASTER);

    private final DataDirectoryLayout layout;
    private final Distribution distribution;
    private final ProgressReporter progress;

    InPlaceUpgrade(DataDirectoryLayout layout, Distribution distribution, ProgressReporter progress) {
        this.layout = layout;
        this.distribution = distribution;
        this.progress = progress;
    }

    /** From now on this build runs the cluster. */
    public static void succeed(DataDirectoryLayout layout, Distribution distribution) throws IOException {
        PrivateFiles.write(file(layout), distribution.identity());
    }

    /**
     * Ends the processes of another build.
     *
     * @return whether there were any
     */
    boolean retire() throws Exception {
        boolean running = COMPONENTS.stream()
                .anyMatch(component ->
                        new PidFile(layout.run(), component).running().isPresent());
        Path file = file(layout);
        if (!running || Files.exists(file) && Files.readString(file).equals(distribution.identity())) {
            return false;
        }
        progress.say("Another build of Nakhoda runs this cluster; this one takes over. Pods run on.");
        List<String> troubles = new ClusterStopper(layout, distribution, progress).keepPods();
        if (!troubles.isEmpty()) {
            throw new UserErrorException(String.join("\n", troubles));
        }
        return true;
    }

    private static Path file(DataDirectoryLayout layout) {
        return layout.run().resolve("build");
    }
}
