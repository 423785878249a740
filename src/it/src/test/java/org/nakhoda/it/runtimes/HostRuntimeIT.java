package org.nakhoda.it.runtimes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.it.cluster.TestCluster;

/** The images' tests on the host's own containerd, and what it refuses if it is of the first generation. */
@Tag("long")
class HostRuntimeIT extends ImagePullContract {
    @Override
    TestCluster prepare() {
        return TestCluster.prepare(RegistryTestCluster.NAME, RegistryTestCluster.ADDRESS);
    }

    @Test
    void what_it_would_pass_over_is_refused() {
        assumeTrue(stage.kubectl.ok("get nodes -o wide").contains("containerd://1."));
        String mount = "volumeMounts: [{name: v, mountPath: /v, readOnly: true, recursiveReadOnly: %s}]";
        stage.pod("users", RegistryTestCluster.DEMO, "", "hostUsers: false");
        stage.pod("groups", RegistryTestCluster.DEMO, "", "securityContext: {supplementalGroupsPolicy: Strict}");
        stage.pod(
                "volume",
                RegistryTestCluster.DEMO,
                mount.formatted("Disabled"),
                "volumes: [{name: v, image: {reference: \"" + RegistryTestCluster.DEMO + "\"}}]");
        stage.pod(
                "recursive",
                RegistryTestCluster.DEMO,
                mount.formatted("Enabled"),
                "volumes: [{name: v, emptyDir: {}}]");
        stage.pod(
                "modest",
                RegistryTestCluster.DEMO,
                mount.formatted("IfPossible"),
                "volumes: [{name: v, emptyDir: {}}]");

        stage.isRefused("users", "hostUsers", "containerd 1.");
        stage.isRefused("groups", "SupplementalGroupsPolicyNotSupported");
        stage.isRefused("volume", "volume \"v\" is an image");
        stage.isRefused("recursive", "recursiveReadOnly");
        stage.runs("modest");
        assertThat(stage.field("modest", ".status.containerStatuses[0].volumeMounts[0].recursiveReadOnly"))
                .isEqualTo("Disabled");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void other_settings_reach_a_containerd_that_has_stayed_for_its_pods() {
        stage.pod("lasting", RegistryTestCluster.DEMO, "", "");
        stage.runs("lasting");
        String container = stage.field("lasting", ".status.containerStatuses[0].containerID");

        stage.cluster.nakhoda("down", "--keep-pods").orFail();
        stage.up(options.stream()
                .filter(option -> !option.startsWith("--registry-ca-file"))
                .toList());
        stage.pod("distrustful", stage.push(stage.open, "unknown"), "", "");

        stage.waits("distrustful", NOT_PULLED);
        assertThat(stage.field("distrustful", ".status.containerStatuses[0].state.waiting.message"))
                .contains("unknown authority");
        assertThat(stage.in("lasting", "echo here")).isEqualTo("here");
        assertThat(stage.field("lasting", ".status.containerStatuses[0].containerID"))
                .isEqualTo(container);
    }
}
