package org.nakhoda.apiserver.registry;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.Strategy;
import org.nakhoda.apiserver.registry.DeleteOptions.Propagation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a deletion does to an object: decided from its state alone.
 *
 * <pre>
 *   alive --- nothing to wait for -----------------------------> gone
 *     |                                                            ^
 *     +-- grace period, finalizers --> deletionTimestamp set ------+
 *                                       (a later deletion may only shorten the grace period)
 * </pre>
 */
sealed interface DeletionPlan {
    String ORPHAN = "orphan";
    String FOREGROUND = "foregroundDeletion";

    /** 292 years, the longest duration in Go. A year beyond 9999 is not RFC 3339, and Go clients fail on any list that has one. */
    long MAX_GRACE_SECONDS = Long.MAX_VALUE / 1_000_000_000;

    /** The object goes now; {@code lastState} is what watchers see. */
    record Remove(ObjectNode lastState) implements DeletionPlan {}

    /** The object is under deletion from now on, or its deletion changes. */
    record Mark(ObjectNode object) implements DeletionPlan {}

    /** The object is under deletion already, and this deletion adds nothing. */
    record Nothing() implements DeletionPlan {}

    /** @param object the current state; edited */
    static DeletionPlan of(Strategy strategy, ObjectNode object, DeleteOptions options, Instant now) {
        ObjectNode metadata = ServerSetMetadata.of(object);
        boolean finalizersChange = strategy.mayOwn() && propagate(metadata, propagation(strategy, metadata, options));
        if (metadata.hasNonNull("deletionTimestamp")) {
            return again(strategy, object, metadata, options, finalizersChange);
        }
        long grace = Math.min(
                MAX_GRACE_SECONDS, Math.max(0, strategy.gracePeriodSeconds(object, options.gracePeriodSeconds())));
        boolean atOnce = grace == 0 && finalizers(metadata).isEmpty() && !strategy.deletionPending(object);
        if (atOnce && !strategy.endsGracefully()) {
            return new Remove(object);
        }
        metadata.put("deletionTimestamp", ServerSetMetadata.seconds(now.plusSeconds(grace)));
        metadata.put("deletionGracePeriodSeconds", grace);
        if (metadata.has("generation")) {
            metadata.put("generation", metadata.path("generation").asLong(0) + 1);
        }
        strategy.prepareForDelete(object);
        return atOnce ? new Remove(object) : new Mark(object);
    }

    private static Propagation propagation(Strategy strategy, ObjectNode metadata, DeleteOptions options) {
        boolean said = options.propagation() != null
                || metadata.hasNonNull("deletionTimestamp")
                || finalizers(metadata).stream().anyMatch(List.of(ORPHAN, FOREGROUND)::contains);
        return said || !strategy.orphansByDefault() ? options.propagation() : Propagation.ORPHAN;
    }

    private static DeletionPlan again(
            Strategy strategy,
            ObjectNode object,
            ObjectNode metadata,
            DeleteOptions options,
            boolean finalizersChange) {
        long before = metadata.path("deletionGracePeriodSeconds").asLong(0);
        long grace = options.gracePeriodSeconds() == null
                ? before
                : Math.min(before, Math.max(0, strategy.gracePeriodSeconds(object, options.gracePeriodSeconds())));
        if (grace < before) {
            Instant end = Instant.parse(metadata.path("deletionTimestamp").asString());
            metadata.put("deletionTimestamp", ServerSetMetadata.seconds(end.minusSeconds(before - grace)));
            metadata.put("deletionGracePeriodSeconds", grace);
        }
        if (completed(strategy, object)) {
            return new Remove(object);
        }
        return grace < before || finalizersChange ? new Mark(object) : new Nothing();
    }

    /** Whether nothing is left to be waited for by an object under deletion. */
    static boolean completed(Strategy strategy, ObjectNode object) {
        ObjectNode metadata = ServerSetMetadata.of(object);
        return metadata.hasNonNull("deletionTimestamp")
                && metadata.path("deletionGracePeriodSeconds").asLong(0) == 0
                && finalizers(metadata).isEmpty()
                && !strategy.deletionPending(object);
    }

    /** The garbage collector's two finalizers say what becomes of dependents. */
    private static boolean propagate(ObjectNode metadata, Propagation propagation) {
        if (propagation == null) {
            return false;
        }
        List<String> before = finalizers(metadata);
        List<String> after = new ArrayList<>(before);
        after.remove(ORPHAN);
        after.remove(FOREGROUND);
        switch (propagation) {
            case ORPHAN -> after.add(ORPHAN);
            case FOREGROUND -> after.add(FOREGROUND);
            case BACKGROUND -> {}
        }
        if (after.equals(before)) {
            return false;
        }
        if (after.isEmpty()) {
            metadata.remove("finalizers");
        } else {
            ArrayNode array = metadata.putArray("finalizers");
            after.forEach(array::add);
        }
        return true;
    }

    private static List<String> finalizers(ObjectNode metadata) {
        List<String> finalizers = new ArrayList<>();
        for (JsonNode finalizer : metadata.path("finalizers")) {
            finalizers.add(finalizer.asString(""));
        }
        return finalizers;
    }
}
