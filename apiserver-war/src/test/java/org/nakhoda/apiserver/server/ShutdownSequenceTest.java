package org.nakhoda.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShutdownSequenceTest {
    @Test
    void a_part_that_fails_keeps_no_other_open() {
        List<String> closed = new ArrayList<>();

        ShutdownSequence.all(
                () -> closed.add("duties"),
                () -> {
                    throw new IllegalStateException("stuck");
                },
                null,
                () -> closed.add("store"));

        assertThat(closed).containsExactly("duties", "store");
    }
}
