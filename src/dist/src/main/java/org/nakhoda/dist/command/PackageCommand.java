package org.nakhoda.dist.command;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.nakhoda.dist.packaging.PackageBuilder;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "package",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Build the WAR, a tar archive and a Debian package, which need neither a JDK nor Maven.")
final class PackageCommand implements Callable<Integer> {
    @Option(names = "--to", paramLabel = "FOLDER", description = "Output directory. Default: src/dist/target.")
    private Optional<Path> target;

    @Option(names = "--war", description = "Build only nakhoda.war, for your own application server.")
    private boolean warOnly;

    @Override
    public Integer call() throws Exception {
        DistributionLayout build = DistributionLayout.current();
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            PackageBuilder packaging = new PackageBuilder(build, progress);
            Path folder = target.orElse(build.root().getParent()).toAbsolutePath();
            if (warOnly) {
                packaging.war(folder);
            } else {
                packaging.run(folder);
            }
        }
        return 0;
    }
}
