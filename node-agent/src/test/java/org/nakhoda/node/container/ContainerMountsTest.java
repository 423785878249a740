package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ContainerMountsTest {
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_mount_path_may_have_any_number_of_slashes() {
        String path = "/".repeat(1_000_000) + "data";

        assertThat(ContainerMounts.withoutTrailingSlashes(path + "//")).isEqualTo(path);
    }
}
