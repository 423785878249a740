package org.nakhoda.apiserver.admission.podsecurity;

import java.util.Locale;
import java.util.Optional;

/** The Pod Security Standards, each stricter than the one before. */
enum PodSecurityLevel {
    PRIVILEGED,
    BASELINE,
    RESTRICTED;

    static Optional<PodSecurityLevel> of(String text) {
        return switch (text) {
            case "privileged" -> Optional.of(PRIVILEGED);
            case "baseline" -> Optional.of(BASELINE);
            case "restricted" -> Optional.of(RESTRICTED);
            default -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
