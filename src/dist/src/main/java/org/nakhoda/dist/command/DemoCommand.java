package org.nakhoda.dist.command;

import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.cluster.ClusterStarter;
import org.nakhoda.dist.demo.Demo;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.Command;

@Command(
        name = "demo",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda demo"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Start the cluster if necessary, deploy a sample application and send it requests.")
final class DemoCommand extends ClusterCommand {
    @Override
    SettingsHelp.Scope settingsInHelp() {
        return SettingsHelp.Scope.AS_UP;
    }

    @Override
    public Integer call() throws Exception {
        Settings settings = settings();
        if (settings.controlPlaneOnly()) {
            throw new UserErrorException("the demo runs pods and needs a node; omit --control-plane-only");
        }
        if (settings.worker()) {
            throw new UserErrorException("this machine is a worker; run the demo on a master, such as "
                    + settings.apiServer().getHost());
        }
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            new ClusterStarter(settings, DistributionLayout.current(), progress).run();
            Demo.Outcome outcome = new Demo(layout.adminKubeconfig(), progress)
                    .run(layout.data().resolve("demo.yaml"), settings.nodeAddress());
            progress.close();
            System.out.println();
            outcome.answers().forEach((answer, count) -> System.out.printf("  %3d x %s%n", count, answer));
            System.out.print(advice(layout, settings, outcome));
            System.out.println(ConsoleCommand.lastLine(layout));
        }
        return 0;
    }

    private static String advice(DataDirectoryLayout layout, Settings settings, Demo.Outcome outcome) {
        return """

                It is served at http://%s/ (its ClusterIP) and http://%s:%d/ (its NodePort). Try:

                  export KUBECONFIG=%s
                  kubectl -n demo get pods -o wide
                  kubectl -n demo scale deployment/hello --replicas=5
                  kubectl -n demo set image deployment/hello hello=localhost/nakhoda/demo:2
                  kubectl -n demo rollout undo deployment/hello
                  kubectl -n demo logs -l app=hello
                  kubectl delete namespace demo
                """.formatted(
                        outcome.clusterAddress(), settings.nodeAddress(), outcome.nodePort(), layout.adminKubeconfig());
    }
}
