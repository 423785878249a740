package org.nakhoda.dist.command;

import java.net.URI;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.dist.masters.JoinTokens;
import org.nakhoda.host.join.BootstrapToken;
import org.nakhoda.host.join.BootstrapToken.Joiner;
import org.nakhoda.host.join.CaCertHash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "token",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda token --worker", "  nakhoda token list"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Create a join token and print the join command for a master, or with --worker for a worker.",
        subcommands = {TokenCommand.Create.class, TokenCommand.Listing.class, TokenCommand.Delete.class})
final class TokenCommand extends ClusterCommand {
    private static final String KUBEADM_HELP =
            "Create a token for a worker with a stock kubelet, and print its `kubeadm join` command.";
    private static final String NODE_NAME_HELP =
            "Limit the token to the worker of this name. Required if its Node already exists.";

    @Option(names = "--ttl", defaultValue = "1h", description = "Lifetime of the token. Default: ${DEFAULT-VALUE}.")
    private String ttl;

    @Option(names = "--worker", description = "Create a token for a worker.")
    private boolean worker;

    @Option(names = "--kubeadm", description = KUBEADM_HELP)
    private boolean kubeadm;

    @Option(names = "--for-node", paramLabel = "NAME", description = NODE_NAME_HELP)
    private Optional<String> nodeName = Optional.empty();

    @Override
    public Integer call() throws Exception {
        return create(layout(), joiner(worker, kubeadm), nodeName, ttl, "created by nakhoda token");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Create a join token and print the join command, as `nakhoda token` does.")
    static final class Create extends ClusterCommand {
        @Option(names = "--ttl", defaultValue = "1h", description = "Lifetime of the token. Default: ${DEFAULT-VALUE}.")
        private String ttl;

        @Option(
                names = "--description",
                paramLabel = "TEXT",
                defaultValue = "created by nakhoda token",
                description = "A note that `nakhoda token list` shows.")
        private String description;

        @Option(names = "--worker", description = "Create a token for a worker.")
        private boolean worker;

        @Option(names = "--kubeadm", description = KUBEADM_HELP)
        private boolean kubeadm;

        @Option(names = "--for-node", paramLabel = "NAME", description = NODE_NAME_HELP)
        private Optional<String> nodeName = Optional.empty();

        @Override
        public Integer call() throws Exception {
            return create(layout(), joiner(worker, kubeadm), nodeName, ttl, description);
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "List join tokens and their expiry.")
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
            description = "Revoke a join token.")
    static final class Delete extends ClusterCommand {
        @Parameters(paramLabel = "ID", description = "The token, or its first six characters.")
        private String id;

        @Override
        public Integer call() throws Exception {
            DataDirectoryLayout layout = layout();
            tokens(layout, LocalMaster.settings(layout)).delete(id);
            System.out.println("Deleted the token.");
            return 0;
        }
    }

    private static Joiner joiner(boolean worker, boolean kubeadm) {
        if (kubeadm) {
            return Joiner.KUBEADM;
        }
        return worker ? Joiner.WORKER : Joiner.MASTER;
    }

    private static Integer create(
            DataDirectoryLayout layout, Joiner joiner, Optional<String> nodeName, String ttl, String description)
            throws Exception {
        Duration lifetime = JoinTokens.lifetime(ttl);
        Settings settings = LocalMaster.settings(layout);
        boolean worker = joiner != Joiner.MASTER;
        String ca = Files.readString(layout.pki().resolve("ca.crt"));
        CaCertHash hash = CaCertHash.of(Pem.certificate(ca));
        JoinTokens tokens = tokens(layout, settings);
        if (joiner == Joiner.KUBEADM) {
            tokens.prepareKubeadm(settings, ca);
        }
        BootstrapToken token = tokens.create(joiner, nodeName, lifetime, description);
        String command = joiner == Joiner.KUBEADM
                ? "kubeadm join " + settings.apiServerForOthers().getAuthority() + " --token " + token
                        + " --discovery-token-ca-cert-hash " + hash
                : "nakhoda join --token " + token + " --ca-hash " + hash + " " + settings.apiServerForOthers();
        System.out.println(command
                + (worker ? "" : " --control-plane")
                + nodeName.map(name -> " --node-name " + name).orElse(""));
        System.err.println("Run this command on the new " + (worker ? "worker" : "master") + " within " + ttl + ".");
        return 0;
    }

    private static JoinTokens tokens(DataDirectoryLayout layout, Settings settings) throws Exception {
        URI server = LauncherApiClient.localServer(settings.apiAddress(), settings.apiPort());
        return new JoinTokens(server, layout.pki(), Clock.systemUTC());
    }
}
