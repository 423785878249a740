package org.nakhoda.dist.cluster;

import java.io.IOException;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.client.host.Failure;
import org.nakhoda.client.host.Layout;
import org.nakhoda.client.settings.SettingsFile;

/** The master of a data folder: who asks the cluster as its administrator needs one, with its keys. */
public final class StartedMaster {
    private StartedMaster() {}

    /** @throws Failure if none was started there */
    public static Settings settings(Layout layout) throws Failure, IOException {
        Settings settings = SettingsFile.readIfThere(layout.settingsFile())
                .orElseThrow(() -> new Failure("no cluster was started in " + layout.data()
                        + "; start it with `nakhoda up`, or name the folder with --data-dir"));
        if (settings.worker()) {
            throw new Failure("this machine is a worker, and has no keys for this; run it on a master, such as "
                    + settings.apiServer().getHost());
        }
        return settings;
    }
}
