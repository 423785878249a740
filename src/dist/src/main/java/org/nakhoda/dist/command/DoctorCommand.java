package org.nakhoda.dist.command;

import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import org.nakhoda.api.settings.Setting;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.client.host.UserErrorException;
import org.nakhoda.client.join.BootstrapToken;
import org.nakhoda.client.join.CaCertHash;
import org.nakhoda.client.join.JoinParameters;
import org.nakhoda.client.settings.SettingsFile;
import org.nakhoda.dist.cluster.Distribution;
import org.nakhoda.dist.doctor.DoctorReport;
import org.nakhoda.dist.doctor.JoinCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Says what would keep a cluster from starting here, or what is wrong with the one that runs, and what to"
                    + " do.",
            "With what `nakhoda token` prints after `join`, also what would keep this machine from joining.",
            "Changes nothing. Exit code 1 if there is a fault."
        })
final class DoctorCommand extends ClusterCommand {
    @Parameters(paramLabel = "URL", arity = "0..1", description = "a master's API server, to join its cluster")
    private String server;

    @Option(names = "--token", description = "what `nakhoda token` printed")
    private String token;

    @Option(names = "--ca-hash", description = "what `nakhoda token` printed")
    private String hash;

    @Option(names = "--control-plane", description = "to join as a master")
    private boolean controlPlane;

    @Override
    public Integer call() throws Exception {
        Settings settings = settings();
        Distribution distribution = Distribution.current();
        if (server == null) {
            return DoctorReport.of(settings, distribution, false).print(System.out) ? 0 : 1;
        }
        if (token == null || hash == null) {
            throw new UserErrorException(
                    "to look at a cluster takes --token and --ca-hash, too; copy all that `nakhoda token` prints"
                            + " after `join`");
        }
        URI url = JoinParameters.url(server);
        Settings asked =
                controlPlane ? settings : SettingsFile.with(settings, Map.of(Setting.MASTER_URL, url.toString()));
        return DoctorReport.of(asked, distribution, controlPlane)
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
