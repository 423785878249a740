package org.nakhoda.dist.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.nakhoda.dist.host.HostPackages;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;

/** Installs what the host lacks to be a node, after saying so. */
public final class RequiredPackages {
    private RequiredPackages() {}

    /**
     * @param ownRuntime whether the cluster brings its own containerd
     * @throws UserErrorException if the user has to install something
     */
    public static void ensure(boolean ownRuntime, Path cniBinDir, ProgressReporter progress) throws Exception {
        install(HostPackages.missing(ownRuntime, cniBinDir), progress);
        List<String> still = HostPackages.missing(ownRuntime, cniBinDir);
        if (!still.isEmpty()) {
            throw new UserErrorException(String.join(" ", still)
                    + " is still missing after the installation; if the CNI plugins are in another"
                    + " directory, set --cni-bin-dir");
        }
    }

    /** @throws UserErrorException if the user has to install something */
    public static void ensureForTests(ProgressReporter progress) throws Exception {
        install(HostPackages.missingForTests(), progress);
    }

    private static void install(List<String> missing, ProgressReporter progress) throws Exception {
        if (missing.isEmpty()) {
            return;
        }
        String names = String.join(" ", missing);
        if (!HostPackages.installable()) {
            throw new UserErrorException("required packages are missing (Debian names: " + names
                    + "); install them with the host's package manager and run this command again"
                    + HostPackages.searched(missing));
        }
        progress.say("Installing missing packages with apt-get: " + names + ".");
        progress.step("host packages", () -> install(missing, names));
    }

    private static String install(List<String> missing, String names) throws InterruptedException, UserErrorException {
        try {
            HostPackages.install(missing);
            return names + " installed";
        } catch (IOException e) {
            throw new UserErrorException(
                    e.getMessage() + "\nfix that, or install the packages manually, and run this command again");
        }
    }
}
