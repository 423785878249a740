package org.nakhoda.controllers.autoscaling;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What has been recommended and done lately for one autoscaler.
 *
 * @param recommended sizes as the metrics suggested them
 * @param added how many pods were added, each time
 * @param removed how many pods were removed, each time
 */
record ScalingHistory(List<Entry> recommended, List<Entry> added, List<Entry> removed) {
    /** No window and no period of an autoscaler is longer. */
    private static final Duration LONGEST = Duration.ofHours(1);

    record Entry(int count, Instant at) {}

    /** Takes the present size for a recommendation of now, so that a restart alone makes nothing smaller. */
    static ScalingHistory startingWith(int replicas, Instant now) {
        return new ScalingHistory(List.of(new Entry(replicas, now)), List.of(), List.of());
    }

    ScalingHistory recommending(int replicas, Instant now) {
        return new ScalingHistory(with(recommended, replicas, now), added, removed);
    }

    ScalingHistory resized(int from, int to, Instant now) {
        return to > from
                ? new ScalingHistory(recommended, with(added, to - from, now), removed)
                : new ScalingHistory(recommended, added, with(removed, from - to, now));
    }

    private static List<Entry> with(List<Entry> entries, int count, Instant now) {
        return Stream.concat(lately(entries, LONGEST, now), Stream.of(new Entry(count, now)))
                .toList();
    }

    /** The sizes recommended within a time until now. */
    Stream<Integer> recommendedIn(Duration window, Instant now) {
        return lately(recommended, window, now).map(Entry::count);
    }

    /** How many pods more there would be now if the autoscaler had done nothing for a period; negative if fewer. */
    int differenceTo(Duration period, Instant now) {
        return sum(lately(removed, period, now)) - sum(lately(added, period, now));
    }

    private static int sum(Stream<Entry> entries) {
        return entries.mapToInt(Entry::count).sum();
    }

    private static Stream<Entry> lately(List<Entry> entries, Duration window, Instant now) {
        Instant since = now.minus(window);
        return entries.stream().filter(entry -> entry.at.isAfter(since));
    }
}
