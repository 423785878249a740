package org.nakhoda.dist.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MasterHeapSizeTest {
    private static final long GIGABYTE = 1L << 30;

    @Test
    void the_heap_grows_with_the_machine_and_is_enough_on_a_small_one() {
        assertThat(MasterHeapSize.of("auto", false, 2 * GIGABYTE)).isEqualTo("768m");
        assertThat(MasterHeapSize.of("auto", false, 24 * GIGABYTE)).isEqualTo("6144m");
        assertThat(MasterHeapSize.of("auto", true, 6 * GIGABYTE)).isEqualTo("3072m");
        assertThat(MasterHeapSize.of("auto", true, 256 * GIGABYTE)).isEqualTo("30720m");
    }

    @Test
    void an_exhausted_heap_is_doubled_while_the_machine_has_room() {
        assertThat(MasterHeapSize.raised("256m", 4 * GIGABYTE)).contains("512m");
        assertThat(MasterHeapSize.raised("2g", 4 * GIGABYTE)).contains("3072m");
        assertThat(MasterHeapSize.raised("3072m", 4 * GIGABYTE)).isEmpty();
    }

    @Test
    void what_somebody_says_counts() {
        assertThat(MasterHeapSize.of("3g", false, 2 * GIGABYTE)).isEqualTo("3g");
    }
}
