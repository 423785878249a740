package org.nakhoda.api.batch;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The names of the IANA time zone database. */
public final class CronTimeZones {
    /** Those that Java leaves out. */
    private static final Map<String, ZoneId> MISSING = Map.of(
            "EST", ZoneOffset.ofHours(-5),
            "MST", ZoneOffset.ofHours(-7),
            "HST", ZoneOffset.ofHours(-10),
            "GMT+0", ZoneOffset.UTC,
            "GMT-0", ZoneOffset.UTC,
            "ROC", ZoneId.of("Asia/Taipei"));

    private static final Set<String> KNOWN = ZoneId.getAvailableZoneIds();

    private CronTimeZones() {}

    public static Optional<ZoneId> find(String name) {
        return KNOWN.contains(name) ? Optional.of(ZoneId.of(name)) : Optional.ofNullable(MISSING.get(name));
    }
}
