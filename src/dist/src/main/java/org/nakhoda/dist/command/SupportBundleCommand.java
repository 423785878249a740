package org.nakhoda.dist.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.support.SupportBundle;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "support-bundle",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda support-bundle", "  nakhoda support-bundle /tmp/bundle.tar.gz"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Write logs, checks and cluster status to an archive, without Secrets or keys.")
final class SupportBundleCommand extends ClusterCommand {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Default: nakhoda-support-TIME.tar.gz.")
    private Path file;

    @Override
    public Integer call() throws Exception {
        Path archive = file != null
                ? file
                : Path.of("nakhoda-support-"
                        + Instant.now()
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString()
                                .replaceAll("[-:]", "") + ".tar.gz");
        if (Files.exists(archive)) {
            throw new UserErrorException(archive + " exists already; choose another name");
        }
        SupportBundle bundle = new SupportBundle(layout(), DistributionLayout.current());
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            bundle.write(archive.toAbsolutePath(), progress);
        }
        System.out.println(
                "Wrote " + archive + ". It has names, addresses and event messages, so read it before you share it.");
        return 0;
    }
}
