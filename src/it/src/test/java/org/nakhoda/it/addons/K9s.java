package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/** k9s shows a new object in a terminal. */
final class K9s implements Addon {

    @Override
    public void install(AddonCluster cluster) throws IOException {
        Programs.onPath("k9s");
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        cluster.kubectl().ok("create serviceaccount shown-%s", round);
        Path home = cluster.newFolder();
        cluster.await(() -> assertThat(cluster.run(
                        "HOME=%s TERM=xterm script -qc 'stty cols 200 rows 50; timeout --foreground 15 k9s --splashless -n default -c sa' /dev/null || true",
                        home))
                .contains("shown-" + round));
    }
}
