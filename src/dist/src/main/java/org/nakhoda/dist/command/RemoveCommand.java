package org.nakhoda.dist.command;

import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.worker.NodeOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Takes a worker out of the cluster, also a dead one, after its pods have moved, and revokes its certificates.")
final class RemoveCommand extends ClusterCommand {
    @Parameters(paramLabel = "NAME", description = "the node; `nakhoda nodes` shows them")
    private String name;

    @Option(names = "--force", description = "also if pods are lost that nothing makes anew")
    private boolean force;

    @Override
    public Integer call() throws Exception {
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            NodeOperations.of(layout()).remove(name, force, progress);
        }
        System.out.println("On its machine, `nakhoda down --purge` stops what still runs there.");
        return 0;
    }
}
