package org.nakhoda.apiserver.console.view;

import java.util.Arrays;
import java.util.Optional;

/** The health of an object. The worst comes first. */
enum HealthState {
    FAILING("failing"),
    /** On its way: pending, rolling, terminating. */
    BUSY("busy"),
    OK("ok"),
    /** Completed, scaled to 0, suspended, cordoned. */
    IDLE("idle"),
    /** The kind has no such notion. */
    NONE("none");

    private final String word;

    HealthState(String word) {
        this.word = word;
    }

    String word() {
        return word;
    }

    static Optional<HealthState> named(String word) {
        return Arrays.stream(values())
                .filter(health -> health.word.equals(word))
                .findFirst();
    }
}
