package org.nakhoda.dist.cluster;

import java.util.List;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.process.PidFile;

/**
 * Replaces another build whose processes run this data directory's cluster: an older version, or the same one in another place. An upgrade
 * is that its successor ends them and starts its own; the runtime, which is the machine's, keeps the pods.
 */
final class InPlaceUpgrade {
    private static final List<String> COMPONENTS =
            List.of(PidFile.SUPERVISOR, ClusterProcessSpecs.NODE, ClusterProcessSpecs.MASTER);

    private final DataDirectoryLayout layout;
    private final DistributionLayout distribution;
    private final ProgressReporter progress;

    InPlaceUpgrade(DataDirectoryLayout layout, DistributionLayout distribution, ProgressReporter progress) {
        this.layout = layout;
        this.distribution = distribution;
        this.progress = progress;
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
        if (!running || distribution.runs(layout)) {
            return false;
        }
        progress.say("A different build of Nakhoda is running this cluster; upgrading in place. Pods keep running.");
        List<String> troubles = new ClusterStopper(layout, distribution, progress).keepPods();
        if (!troubles.isEmpty()) {
            throw new UserErrorException(String.join("\n", troubles));
        }
        return true;
    }
}
