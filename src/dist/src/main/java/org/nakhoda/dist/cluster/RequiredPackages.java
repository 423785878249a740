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
            throw new UserErrorException("after the installation this host still lacks " + String.join(" ", still)
                    + "; are the CNI plugins elsewhere? See --cni-bin-dir");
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
            throw new UserErrorException("this host lacks what Debian calls " + names
                    + "; install it with the host's package manager and run this again"
                    + HostPackages.searched(missing));
        }
        progress.say("This host lacks " + names + "; installing with apt-get.");
        progress.step("host packages", () -> install(missing, names));
    }

    private static String install(List<String> missing, String names) throws InterruptedException, UserErrorException {
        try {
            HostPackages.install(missing);
            return names + " installed";
        } catch (IOException e) {
            throw new UserErrorException(e.getMessage() + "\nmend that, or install them yourself, and run this again");
        }
    }
}
