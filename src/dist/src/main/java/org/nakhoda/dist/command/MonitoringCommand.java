package org.nakhoda.dist.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "monitoring",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Print Nakhoda's alert rules for the Prometheus Operator.",
        footerHeading = "%nExamples:%n",
        footer = "  nakhoda monitoring | kubectl -n monitoring apply -f -")
final class MonitoringCommand implements Callable<Integer> {
    @Option(
            names = "--nodes",
            description =
                    "Also print a ServiceMonitor for the service proxy and DNS. It needs node-metrics-address=0.0.0.0 on every node.")
    private boolean nodes;

    @Override
    public Integer call() throws IOException {
        print("alert-rules.yaml");
        if (nodes) {
            System.out.println("---");
            print("node-monitors.yaml");
        }
        return 0;
    }

    private static void print(String resource) throws IOException {
        try (InputStream in = MonitoringCommand.class.getResourceAsStream(resource)) {
            System.out.print(new String(in.readAllBytes(), UTF_8));
        }
    }
}
