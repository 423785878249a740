package org.nakhoda.dist.command;

import java.net.URI;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.cluster.ClusterStarter;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import picocli.CommandLine.Command;

@Command(
        name = "up",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda up", "  nakhoda up --tls-san k8s.example.com --node-labels disk=ssd"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Start the cluster on this machine and wait until it is ready.")
final class UpCommand extends ClusterCommand {
    @Override
    SettingsHelp.Scope settingsInHelp() {
        return SettingsHelp.Scope.ALL;
    }

    @Override
    public Integer call() throws Exception {
        Settings settings = settings();
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            ClusterStarter start = new ClusterStarter(settings, DistributionLayout.current(), progress);
            boolean fresh = start.run();
            progress.close();
            System.out.print(summary(settings, start.server(), fresh));
            if (!settings.worker()) {
                System.out.println(ConsoleCommand.lastLine(new DataDirectoryLayout(settings.dataDir())));
            }
        }
        return 0;
    }

    static String summary(Settings settings, URI server, boolean fresh) {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        if (settings.worker()) {
            return """

                    The worker %s %s.

                      master  %s
                      data    %s
                      logs    %s

                    Next: nakhoda status here, nakhoda nodes on a master; `nakhoda up` starts this worker again
                    """.formatted(
                    settings.nodeName(), fresh ? "is up" : "was already running", server, layout.data(), layout.logs());
        }
        return """

                The cluster %s.

                  export KUBECONFIG=%s

                  API     %s
                  data    %s
                  logs    %s

                Next: kubectl get nodes, nakhoda demo, nakhoda console, nakhoda status, nakhoda down
                """.formatted(
                        fresh ? "is up" : "was already running",
                        layout.adminKubeconfig(),
                        server,
                        layout.data(),
                        layout.logs());
    }
}
