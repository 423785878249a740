package org.nakhoda.db.store;

import java.time.Duration;
import java.util.Optional;

/**
 * What the database reports about itself. Its WAL fsync counters lag by seconds, and reset if it crashes.
 *
 * @param count how many fsyncs
 * @param took all of them together; empty if the database does not measure that
 * @param bytes the size of the database on disk, without the WAL
 */
public record DatabaseStatistics(long count, Optional<Duration> took, long bytes) {}
