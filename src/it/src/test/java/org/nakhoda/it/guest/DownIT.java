package org.nakhoda.it.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The command that ends a node behind the back of its unit. */
class DownIT extends GuestTestBase {
    private static final String TRACES =
            "find /sys/fs/cgroup /run/systemd/system.control -maxdepth 1 -name 'kubepods*'";

    @AfterAll
    void itComesAgain() {
        Guest.sh("systemctl start --no-block nakhoda");
    }

    @Test
    void down_leaves_no_slice_and_systemd_does_not_take_it_for_a_failure() {
        // a node under pressure takes no other
        apply(pod("last", IDLE, CRITICAL + "  nodeName: " + Guest.NODE + "\n"));
        awaitRunning("last");
        assertThat(Guest.sh(TRACES)).contains("/kubepods.slice.d");

        Guest.sh("nakhoda down");

        eventually(() -> assertThat(Guest.sh("systemctl show nakhoda --value -p ActiveState -p NRestarts")
                        .lines())
                .containsExactlyInAnyOrder("inactive", "0"));
        assertThat(Guest.sh(TRACES)).isEmpty();
    }
}
