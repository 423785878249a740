package org.nakhoda.dist.command;

import org.nakhoda.dist.status.ClusterStatus;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda status"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Show the health of components, nodes and pods. Exits with 1 if a component is unhealthy.")
final class StatusCommand extends ClusterCommand {
    @Override
    public Integer call() throws Exception {
        ClusterStatus status = ClusterStatus.of(layout());
        System.out.print(status.render());
        return status.healthy() ? 0 : 1;
    }
}
