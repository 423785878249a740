package org.nakhoda.db.writer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapPressureTest {
    private long fullCollections;
    private double oldShare;
    private final HeapPressure pressure = new HeapPressure(() -> fullCollections, () -> oldShare);

    @Test
    void a_full_old_generation_counts_only_after_a_full_collection() {
        oldShare = 0.95;
        assertThat(pressure.getAsBoolean()).isFalse();

        fullCollections++;
        oldShare = 0.5;
        assertThat(pressure.getAsBoolean()).isFalse();

        fullCollections++;
        oldShare = 0.85;
        assertThat(pressure.getAsBoolean()).isTrue();
    }

    @Test
    void it_ends_when_any_collection_has_freed_enough() {
        fullCollections++;
        oldShare = 0.85;
        assertThat(pressure.getAsBoolean()).isTrue();

        oldShare = 0.75;
        assertThat(pressure.getAsBoolean()).isTrue();

        oldShare = 0.65;
        assertThat(pressure.getAsBoolean()).isFalse();
    }
}
