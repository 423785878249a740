package org.nakhoda.dist.command;

import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.worker.NodeOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda remove worker-1"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Drain a worker, running or not, remove it from the cluster and revoke its certificates.")
final class RemoveCommand extends ClusterCommand {
    @Parameters(paramLabel = "NAME", description = "The node, as `nakhoda nodes` lists it.")
    private String name;

    @Option(names = "--force", description = "Also delete pods that have no controller.")
    private boolean force;

    @Override
    public Integer call() throws Exception {
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            NodeOperations.of(layout()).remove(name, force, progress);
        }
        System.out.println("Run `nakhoda down --purge` on that machine to stop what is still running there.");
        return 0;
    }
}
