package org.nakhoda.apiserver.view;

import java.util.Arrays;
import java.util.Optional;

/** How an object is. The worst comes first. */
enum Health {
    FAILING("failing"),
    /** On its way: pending, rolling, terminating. */
    BUSY("busy"),
    OK("ok"),
    /** Completed, scaled to 0, suspended, cordoned. */
    IDLE("idle"),
    /** The kind has no such notion. */
    NONE("none");

    private final String word;

    Health(String word) {
        this.word = word;
    }

    String word() {
        return word;
    }

    static Optional<Health> named(String word) {
        return Arrays.stream(values())
                .filter(health -> health.word.equals(word))
                .findFirst();
    }
}
