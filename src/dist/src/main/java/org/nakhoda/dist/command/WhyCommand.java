package org.nakhoda.dist.command;

import org.nakhoda.dist.why.SchedulerQueries;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "why",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Says why a pod waits, or why it is on its node.")
final class WhyCommand extends ClusterCommand {
    @Parameters(paramLabel = "POD", description = "its name")
    private String pod;

    @Option(
            names = {"-n", "--namespace"},
            defaultValue = "default",
            description = "the pod's namespace; default unless named")
    private String namespace;

    @Option(names = "--wide", description = "a line for each node")
    private boolean wide;

    @Override
    public Integer call() throws Exception {
        System.out.print(SchedulerQueries.of(layout()).why(namespace, pod.replaceFirst("^pods?/", ""), wide));
        return 0;
    }
}
