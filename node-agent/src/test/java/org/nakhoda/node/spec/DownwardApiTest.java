package org.nakhoda.node.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.node.spec.PodFixtures.container;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.node.spec.DownwardApi.Placement;

class DownwardApiTest {
    private static String field(Placement placement, String path) {
        return DownwardApi.field(PodFixtures.pod("Always", List.of(), List.of(container("a"))), placement, path);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "status.hostIP | 10.0.0.1",
                "status.hostIPs | 10.0.0.1,fd00::1",
                "status.podIP | 10.244.0.2",
                "status.podIPs | 10.244.0.2,fd00:244::2"
            })
    void aPodIsToldItsAddressesAndThoseOfItsNode(String path, String value) {
        Placement placement = new Placement("n", List.of("10.0.0.1", "fd00::1"), List.of("10.244.0.2", "fd00:244::2"));

        assertThat(field(placement, path)).isEqualTo(value);
    }

    @Test
    void whereItHasNoAddressYetItIsToldNone() {
        Placement placement = new Placement("n", List.of("10.0.0.1"), List.of());

        assertThat(field(placement, "status.podIP")).isEmpty();
        assertThat(field(placement, "status.podIPs")).isEmpty();
    }
}
