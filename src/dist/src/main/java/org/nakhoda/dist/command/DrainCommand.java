package org.nakhoda.dist.command;

import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.worker.NodeOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Moves the pods of a node to others, for instance before work on its machine.",
        footer = {"", "`kubectl uncordon NAME` lets pods come to it again."})
final class DrainCommand extends ClusterCommand {
    @Parameters(paramLabel = "NAME", description = "the node; `nakhoda nodes` shows them")
    private String name;

    @Option(names = "--force", description = "also pods that nothing makes anew")
    private boolean force;

    @Override
    public Integer call() throws Exception {
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            NodeOperations.of(layout()).drain(name, force, progress);
        }
        return 0;
    }
}
