package org.nakhoda.dist.command;

import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.doctor.DoctorChecks;
import org.nakhoda.dist.doctor.JoinCheck;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.BootstrapToken;
import org.nakhoda.host.join.CaCertHash;
import org.nakhoda.host.join.JoinParameters;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "doctor",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda doctor", "  nakhoda doctor --api-port 7443"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Check this machine and its cluster for problems, and print how to fix them.",
            "With the arguments of `nakhoda join`, also check whether this machine can join.",
            "Changes nothing. Exits with 1 if it finds a problem."
        })
final class DoctorCommand extends ClusterCommand {
    @Parameters(paramLabel = "URL", arity = "0..1", description = "The API server of the cluster to join.")
    private String server;

    @Option(names = "--token", description = "The join token that `nakhoda token` printed.")
    private String token;

    @Option(names = "--ca-hash", description = "The CA hash that `nakhoda token` printed.")
    private String hash;

    @Option(names = "--control-plane", description = "Check joining as a master.")
    private boolean controlPlane;

    @Override
    SettingsHelp.Scope settingsInHelp() {
        return SettingsHelp.Scope.AS_UP;
    }

    @Override
    public Integer call() throws Exception {
        Settings settings = settings();
        DistributionLayout distribution = DistributionLayout.current();
        if (server == null) {
            return DoctorChecks.of(settings, distribution, false).print(System.out) ? 0 : 1;
        }
        if (token == null || hash == null) {
            throw new UserErrorException(
                    "checking a cluster also requires --token and --ca-hash; copy everything that `nakhoda"
                            + " token` prints after `join`");
        }
        URI url = JoinParameters.url(server);
        Settings asked =
                controlPlane ? settings : SettingsFile.with(settings, Map.of(Setting.MASTER_URL, url.toString()));
        return DoctorChecks.of(asked, distribution, controlPlane)
                        .and(JoinCheck.of(
                                url,
                                asked,
                                BootstrapToken.parse(token),
                                CaCertHash.parse(hash),
                                InstantSource.system()))
                        .print(System.out)
                ? 0
                : 1;
    }
}
