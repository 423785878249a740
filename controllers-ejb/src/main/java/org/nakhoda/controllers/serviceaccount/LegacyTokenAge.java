package org.nakhoda.controllers.serviceaccount;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.meta.Timestamps;

/** What a Secret's own dates say about the token in it. */
enum LegacyTokenAge {
    /** It is young, or somebody has used it lately. */
    KEEP,
    /** Nobody has used it for a year: it is refused from now on, and whoever misses it has another year to say so. */
    INVALIDATE,
    /** It has been refused for a year. */
    DELETE;

    static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";

    private static final String LAST_USED = "kubernetes.io/legacy-token-last-used";
    private static final Period TIMEOUT = Period.ofDays(365);

    static LegacyTokenAge of(Secret secret, Instant now) {
        LocalDate limit = LocalDate.ofInstant(now, ZoneOffset.UTC).minus(TIMEOUT);
        boolean old = Timestamps.parse(secret.getMetadata().getCreationTimestamp())
                .filter(created -> created.isBefore(now.minus(TIMEOUT)))
                .isPresent();
        Map<String, String> labels = secret.getMetadata().getLabels() == null
                ? Map.of()
                : secret.getMetadata().getLabels();
        // what is no date was written by somebody else, and says that the token matters to them
        boolean used = labels.containsKey(LAST_USED)
                && date(labels.get(LAST_USED))
                        .filter(day -> day.isBefore(limit))
                        .isEmpty();
        if (!old || used) {
            return KEEP;
        }
        return date(labels.get(INVALID_SINCE))
                .map(day -> day.isBefore(limit) ? DELETE : KEEP)
                .orElse(INVALIDATE);
    }

    /** Whether uses have been noted for so long that their absence means something: a whole year after the first day. */
    static boolean isTracked(String since, Instant now) {
        return date(since)
                .filter(day -> !now.isBefore(
                        day.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().plus(TIMEOUT)))
                .isPresent();
    }

    private static Optional<LocalDate> date(String text) {
        try {
            return Optional.ofNullable(text).map(LocalDate::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
