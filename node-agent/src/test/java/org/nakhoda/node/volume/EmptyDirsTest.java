package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.spec.HugePages;

class EmptyDirsTest {
    private static final HugePages SMALL = new HugePages(2 << 20);
    private static final HugePages LARGE = new HugePages(1 << 30);

    @Test
    void a_medium_of_huge_pages_means_one_size_that_the_pod_has_requested() throws VolumeException {
        assertThat(EmptyDirs.size("HugePages", List.of(SMALL)).ofKernel()).isEqualTo("2MB");
        assertThat(EmptyDirs.size("HugePages-1Gi", List.of(SMALL, LARGE)).ofKernel())
                .isEqualTo("1GB");
        assertThatThrownBy(() -> EmptyDirs.size("HugePages", List.of(SMALL, LARGE)))
                .hasMessageContaining("as in HugePages-2Mi");
        assertThatThrownBy(() -> EmptyDirs.size("HugePages-1Gi", List.of(SMALL)))
                .hasMessageContaining("resources.limits");
    }
}
