package org.nakhoda.dist.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.status.LogTail;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "logs",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda logs -f master"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Print the end of a component's log, or list the components.")
final class LogsCommand extends ClusterCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "COMPONENT",
            description = "One of master, postgres, containerd, node, dns and supervisor.")
    private String component;

    @Option(
            names = {"-f", "--follow"},
            description = "Follow the log.")
    private boolean follow;

    @Option(
            names = {"-n", "--lines"},
            defaultValue = "50",
            description = "Number of lines. Default: ${DEFAULT-VALUE}.")
    private int lines;

    @Override
    public Integer call() throws Exception {
        DataDirectoryLayout layout = layout();
        List<String> there = components(layout);
        if (component == null) {
            there.forEach(System.out::println);
            return 0;
        }
        if (!there.contains(component)) {
            throw new UserErrorException("no log for \"" + component + "\" in " + layout.logs() + "; available logs: "
                    + String.join(", ", there));
        }
        Path log = layout.log(component);
        System.out.println(LogTail.tail(log, lines));
        if (follow) {
            LogTail.follow(log, System.out);
        }
        return 0;
    }

    private static List<String> components(DataDirectoryLayout layout) throws IOException {
        if (!Files.isDirectory(layout.logs())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(layout.logs())) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".log"))
                    .map(name -> name.substring(0, name.length() - ".log".length()))
                    .sorted()
                    .toList();
        }
    }
}
