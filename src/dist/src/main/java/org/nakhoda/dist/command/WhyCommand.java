package org.nakhoda.dist.command;

import org.nakhoda.dist.why.SchedulerQueries;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "why",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda why -n shop web-0"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Explain why a pod is pending, or why it was scheduled to its node.")
final class WhyCommand extends ClusterCommand {
    @Parameters(paramLabel = "POD", description = "Name of the pod.")
    private String pod;

    @Option(
            names = {"-n", "--namespace"},
            defaultValue = "default",
            description = "Namespace of the pod. Default: default.")
    private String namespace;

    @Option(names = "--wide", description = "Show a line for each node.")
    private boolean wide;

    @Override
    public Integer call() throws Exception {
        System.out.print(SchedulerQueries.of(layout()).why(namespace, pod.replaceFirst("^pods?/", ""), wide));
        return 0;
    }
}
