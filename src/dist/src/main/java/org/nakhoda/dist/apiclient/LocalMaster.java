package org.nakhoda.dist.apiclient;

import java.io.IOException;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.UserErrorException;

/** The master of a data folder: who asks the cluster as its administrator needs one, with its keys. */
public final class LocalMaster {
    private LocalMaster() {}

    /** @throws UserErrorException if none was started there */
    public static Settings settings(DataDirectoryLayout layout) throws UserErrorException, IOException {
        Settings settings = SettingsFile.readIfThere(layout.settingsFile())
                .orElseThrow(() -> new UserErrorException("no cluster was started in " + layout.data()
                        + "; start it with `nakhoda up`, or specify its directory with --data-dir"));
        if (settings.worker()) {
            throw new UserErrorException(
                    "this machine is a worker and has no administrator credentials; run this command on a"
                            + " master, such as " + settings.apiServer().getHost());
        }
        return settings;
    }
}
