package org.nakhoda.dist.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.dist.masters.MastersApi;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.pki.Kubeconfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "kubeconfig",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda kubeconfig > ~/.kube/config"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Print the administrator's kubeconfig.")
final class KubeconfigCommand extends ClusterCommand {
    @Option(names = "--all", description = "Include a context for each master.")
    private boolean all;

    @Option(
            names = "--for",
            paramLabel = "PART",
            description =
                    "Print the kubeconfig of `scheduler` or `controllers` instead, to run them in another server.")
    private String part;

    @Override
    public Integer call() throws Exception {
        DataDirectoryLayout layout = layout();
        Path file = layout.adminKubeconfig();
        if (!Files.exists(file)) {
            throw new UserErrorException(file + " does not exist yet; start the cluster with `nakhoda up`");
        }
        if (part != null) {
            System.out.print(ofPart(layout));
        } else {
            System.out.print(all ? ofAllMasters(layout) : Files.readString(file));
        }
        return 0;
    }

    /** This machine's master is the one that is used unless another context is chosen. */
    private static String ofAllMasters(DataDirectoryLayout layout) throws Exception {
        SortedMap<String, String> servers = MastersApi.of(layout).servers();
        String own = SettingsFile.read(layout.settingsFile()).nodeName();
        if (servers.isEmpty()) {
            throw new UserErrorException("the API server lists no masters");
        }
        return Kubeconfig.renderAdmin(servers, servers.containsKey(own) ? own : servers.firstKey(), layout.pki());
    }

    private String ofPart(DataDirectoryLayout layout) throws UserErrorException, IOException {
        ControlPlaneComponentType named = Stream.of(ControlPlaneComponentType.values())
                .filter(each -> !all && each.name().equalsIgnoreCase(part))
                .findFirst()
                .orElseThrow(() -> new UserErrorException(
                        "--for must be scheduler or controllers, and cannot be used with --all"));
        Settings settings = LocalMaster.settings(layout);
        return Kubeconfig.renderFor(
                named.certificate(), layout.pki(), settings.apiServerForOthers().toString());
    }
}
