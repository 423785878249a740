package org.nakhoda.dist.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HostTest {

    @Test
    void theFamilyOfDebianIsKnownByNameOrLikeness() {
        assertThat(HostPackages.ofDebianFamily(List.of("ID=debian"))).isTrue();
        assertThat(HostPackages.ofDebianFamily(List.of("ID=linuxmint", "ID_LIKE=\"ubuntu debian\"")))
                .isTrue();
        assertThat(HostPackages.ofDebianFamily(List.of("ID=fedora", "ID_LIKE=\"rhel\"")))
                .isFalse();
    }

    @Test
    void capabilitiesAreReadFromTheKernelsMask() {
        assertThat(ProcessCapabilities.has(List.of("CapEff:\t000001fffeffffff"), 24))
                .isFalse();
        assertThat(ProcessCapabilities.has(List.of("CapEff:\t000001ffffffffff"), 24))
                .isTrue();
    }
}
