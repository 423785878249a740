package org.nakhoda.dist.command;

import org.nakhoda.dist.worker.NodeOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "nodes",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Shows the machines of the cluster that run pods; with a name, that one's pods.")
final class NodesCommand extends ClusterCommand {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "whose pods to show")
    private String name;

    @Override
    public Integer call() throws Exception {
        NodeOperations nodes = NodeOperations.of(layout());
        System.out.print(name == null ? nodes.table() : nodes.podTable(name));
        return 0;
    }
}
