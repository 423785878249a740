package org.nakhoda.dist.command;

import org.nakhoda.dist.worker.NodeOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "nodes",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda nodes worker-1"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "List the cluster's nodes, or the pods of one node.")
final class NodesCommand extends ClusterCommand {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The node whose pods to list.")
    private String name;

    @Override
    public Integer call() throws Exception {
        NodeOperations nodes = NodeOperations.of(layout());
        System.out.print(name == null ? nodes.table() : nodes.podTable(name));
        return 0;
    }
}
