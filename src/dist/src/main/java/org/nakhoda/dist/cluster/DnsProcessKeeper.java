package org.nakhoda.dist.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.host.datadir.DnsFiles;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

/** Makes sure that a DNS process stays with the pods when the supervisor and the agent stop. */
final class DnsProcessKeeper {
    private static final Duration MIGRATION_TIMEOUT = Duration.ofMinutes(1);

    private DnsProcessKeeper() {}

    /**
     * Normally one runs already. It does not when it has just crashed, or when the agent is of a release that served DNS itself.
     *
     * @throws IOException if pods will have no DNS
     */
    static void ensure(Settings settings, DistributionLayout distribution) throws IOException, InterruptedException {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        DnsFiles files = DnsFiles.of(layout);
        if (new PidFile(layout.run(), ClusterProcessSpecs.NODE).running().isEmpty()
                || files.started().running().isPresent()) {
            return;
        }
        boolean migrating = files.started().isAbsent();
        // in a session of its own, so that it outlives the terminal
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(ClusterProcessSpecs.dnsCommand(settings, distribution));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        layout.log(ClusterProcessSpecs.DNS).toFile()))
                .start();
        files.started()
                .write(ProcessRef.of(process.pid())
                        .orElseThrow(() -> new IOException("the DNS process exited immediately")));
        if (migrating) {
            HostCommand.attempt(
                    MIGRATION_TIMEOUT, ClusterProcessSpecs.agentCommand(settings, distribution, "migrate-dns"));
            if (!Files.exists(files.zone())) {
                throw new IOException("failed to read the Services from the API server");
            }
        }
    }
}
