package org.nakhoda.dist.command;

import java.net.URI;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.host.DataDirectoryLayout;
import org.nakhoda.client.join.BootstrapToken;
import org.nakhoda.client.join.BootstrapToken.Joiner;
import org.nakhoda.client.join.CaCertHash;
import org.nakhoda.dist.cluster.LauncherApiClient;
import org.nakhoda.dist.cluster.LocalMaster;
import org.nakhoda.dist.masters.JoinTokens;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "token",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Prints the command by which another machine joins: as a master, or with --worker as a worker.",
        subcommands = {TokenCommand.Create.class, TokenCommand.Listing.class, TokenCommand.Delete.class})
final class TokenCommand extends ClusterCommand {
    private static final String NODE_NAME_HELP = "only for the worker of this name; needed if its Node already exists";

    @Option(names = "--ttl", defaultValue = "1h", description = "for how long it is valid (${DEFAULT-VALUE})")
    private String ttl;

    @Option(names = "--worker", description = "for a machine that only runs pods")
    private boolean worker;

    @Option(names = "--for-node", paramLabel = "NAME", description = NODE_NAME_HELP)
    private Optional<String> nodeName = Optional.empty();

    @Override
    public Integer call() throws Exception {
        return create(layout(), worker, nodeName, ttl, "made by nakhoda token");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Makes a token and prints the command; what `nakhoda token` alone does.")
    static final class Create extends ClusterCommand {
        @Option(names = "--ttl", defaultValue = "1h", description = "for how long it is valid (${DEFAULT-VALUE})")
        private String ttl;

        @Option(
                names = "--description",
                paramLabel = "TEXT",
                defaultValue = "made by nakhoda token",
                description = "what `nakhoda token list` shows")
        private String description;

        @Option(names = "--worker", description = "for a machine that only runs pods")
        private boolean worker;

        @Option(names = "--for-node", paramLabel = "NAME", description = NODE_NAME_HELP)
        private Optional<String> nodeName = Optional.empty();

        @Override
        public Integer call() throws Exception {
            return create(layout(), worker, nodeName, ttl, description);
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Shows which tokens there are and for how long they are valid.")
    static final class Listing extends ClusterCommand {
        @Override
        public Integer call() throws Exception {
            DataDirectoryLayout layout = layout();
            System.out.print(tokens(layout, LocalMaster.settings(layout)).table());
            return 0;
        }
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Makes a token worthless.")
    static final class Delete extends ClusterCommand {
        @Parameters(paramLabel = "ID", description = "the token, or its first six characters")
        private String id;

        @Override
        public Integer call() throws Exception {
            DataDirectoryLayout layout = layout();
            tokens(layout, LocalMaster.settings(layout)).delete(id);
            System.out.println("The token is deleted.");
            return 0;
        }
    }

    private static Integer create(
            DataDirectoryLayout layout, boolean worker, Optional<String> nodeName, String ttl, String description)
            throws Exception {
        Duration lifetime = JoinTokens.lifetime(ttl);
        Settings settings = LocalMaster.settings(layout);
        Joiner joiner = worker ? Joiner.WORKER : Joiner.MASTER;
        CaCertHash hash =
                CaCertHash.of(Pem.certificate(Files.readString(layout.pki().resolve("ca.crt"))));
        BootstrapToken token = tokens(layout, settings).create(joiner, nodeName, lifetime, description);
        System.out.println("nakhoda join --token " + token + " --ca-hash " + hash + " " + settings.apiServerForOthers()
                + (worker ? "" : " --control-plane")
                + nodeName.map(name -> " --node-name " + name).orElse(""));
        System.err.println(
                "Run this on the machine that is to be a " + (worker ? "worker" : "master") + ", within " + ttl + ".");
        return 0;
    }

    private static JoinTokens tokens(DataDirectoryLayout layout, Settings settings) throws Exception {
        URI server = LauncherApiClient.localServer(settings.apiAddress(), settings.apiPort());
        return new JoinTokens(server, layout.pki(), Clock.systemUTC());
    }
}
