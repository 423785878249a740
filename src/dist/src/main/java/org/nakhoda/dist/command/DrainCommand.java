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
        description = "Cordon a node and evict its pods, for example before maintenance.",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda drain worker-1", "  kubectl uncordon worker-1"})
final class DrainCommand extends ClusterCommand {
    @Parameters(paramLabel = "NAME", description = "The node, as `nakhoda nodes` lists it.")
    private String name;

    @Option(names = "--force", description = "Also delete pods that have no controller.")
    private boolean force;

    @Override
    public Integer call() throws Exception {
        try (ProgressReporter progress = ProgressReporter.onStandardOutput()) {
            NodeOperations.of(layout()).drain(name, force, progress);
        }
        return 0;
    }
}
