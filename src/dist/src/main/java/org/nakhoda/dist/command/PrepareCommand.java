package org.nakhoda.dist.command;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.dist.cluster.DistributionSetup;
import org.nakhoda.dist.cluster.LauncherWarmUp;
import org.nakhoda.dist.cluster.RequiredPackages;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "prepare",
        hidden = true,
        description = "Unpack the server and build the images and class archives. The build runs it.")
final class PrepareCommand implements Callable<Integer> {
    @Option(
            names = "--warm-up",
            hidden = true,
            description = "Only run the warm-up requests against the master in this data directory.")
    private Path warmUp;

    @Option(
            names = "--host-packages",
            hidden = true,
            description = "install what a node and the tests need, where that is possible")
    private boolean hostPackages;

    @Option(names = "--no-class-archives", hidden = true, description = "Do not build the JVM class archives.")
    private boolean noClassArchives;

    @Override
    public Integer call() throws Exception {
        if (warmUp != null) {
            LauncherWarmUp.run(new DataDirectoryLayout(warmUp));
            return 0;
        }
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            if (hostPackages && "root".equals(System.getProperty("user.name"))) {
                installHostPackages(progress);
            }
            new DistributionSetup(DistributionLayout.current(), progress).run(!noClassArchives);
        }
        return 0;
    }

    /** What cannot be installed is only told: not everything that is prepared needs it. */
    private static void installHostPackages(ProgressReporter progress) throws Exception {
        try {
            RequiredPackages.ensure(true, Path.of(Setting.CNI_BIN_DIR.defaultValue()), progress);
            RequiredPackages.ensureForTests(progress);
        } catch (UserErrorException e) {
            progress.say(e.getMessage());
        }
    }
}
