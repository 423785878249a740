package org.nakhoda.db.history;

import java.time.Duration;

/**
 * How much history is kept.
 *
 * @param age how old an event becomes before it is compacted
 * @param events how many of the newest events are kept however old they are
 * @param bytes beyond which events go, however young and few they are: see {@link HistoryCompactor}
 */
public record HistoryRetention(Duration age, long events, long bytes) {}
