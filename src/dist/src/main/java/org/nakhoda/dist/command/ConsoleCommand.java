package org.nakhoda.dist.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.dist.console.ClusterCredentials;
import org.nakhoda.dist.console.LocalConsoleProxy;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "console",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda console", "  nakhoda console --kubeconfig ~/.kube/config"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Serve the web console on localhost and print a one-time login link.")
final class ConsoleCommand extends ClusterCommand {
    private static final String BEFORE_LINK = "Console: ";

    @Option(names = "--link", description = "Only print a login link to the master's own port.")
    private boolean link;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port on localhost, or 0 for any free one. Default: " + LocalConsoleProxy.USUAL_PORT
                    + " if it is free.")
    private Integer port;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description =
                    "Log in as the user of this kubeconfig's current context, from any machine. Default: this master's administrator.")
    private Path kubeconfig;

    @Override
    public Integer call() throws Exception {
        if (port != null && (link || port < 0 || port > 65_535)) {
            throw new InvalidSettingsException(List.of(
                    link
                            ? "port: --port and --link cannot be used together"
                            : "port: \"" + port + "\" is not a number from 0 to 65535"));
        }
        ClusterCredentials access = kubeconfig == null
                ? ClusterCredentials.asAdministrator(layout())
                : ClusterCredentials.byKubeconfig(kubeconfig);
        if (link) {
            System.out.println(access.link());
            return 0;
        }
        try (LocalConsoleProxy console = LocalConsoleProxy.open(Optional.ofNullable(port), access)) {
            String address = access.link(console.address());
            System.out.println("Serving the console until you press Ctrl-C. The login link works once.");
            System.out.println(BEFORE_LINK + address);
            console.keepToAReadyMaster();
        }
        return 0;
    }

    /** Of a command that has started a master, and has done its work even if there is no link. */
    static String lastLine(DataDirectoryLayout layout) throws InterruptedException {
        String instead = BEFORE_LINK + "`nakhoda console` prints a link";
        try {
            return writesToJournal()
                    ? instead
                    : BEFORE_LINK + ClusterCredentials.asAdministrator(layout).link();
        } catch (UserErrorException | IOException | GeneralSecurityException e) {
            return instead + "; failed to create one now: "
                    + String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
        }
    }

    /** Whoever may read systemd's journal is no administrator of the cluster by that. */
    private static boolean writesToJournal() throws IOException {
        String stream = System.getenv("JOURNAL_STREAM");
        return stream != null
                && Files.readSymbolicLink(Path.of("/proc/self/fd/1"))
                        .toString()
                        .equals("socket:[" + stream.substring(stream.indexOf(':') + 1) + "]");
    }
}
