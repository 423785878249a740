package org.nakhoda.scheduler.snapshot;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.meta.Selectors;

/**
 * Which pods a rule counts.
 *
 * @param namespaces empty for all
 * @param terminating whether those count that are being deleted
 */
public record PodSelector(Optional<Set<String>> namespaces, LabelSelector labels, boolean terminating) {
    public boolean matches(PodInfo pod) {
        return (terminating || pod.life() == PodInfo.LifecycleState.LIVING)
                && labels.matches(pod.labels())
                && (namespaces.isEmpty() || namespaces.get().contains(pod.namespace()));
    }

    /** The pods that both select. */
    public PodSelector and(PodSelector other) {
        Optional<Set<String>> shared = namespaces
                .map(mine -> other.namespaces
                        .map(theirs -> mine.stream().filter(theirs::contains).collect(Collectors.toSet()))
                        .orElse(mine))
                .or(other::namespaces);
        return new PodSelector(shared, both(labels, other.labels), terminating && other.terminating);
    }

    public static LabelSelector both(LabelSelector one, LabelSelector other) {
        return one.isNothing() || other.isNothing()
                ? LabelSelector.nothing()
                : LabelSelector.of(Stream.concat(one.requirements().stream(), other.requirements().stream())
                        .distinct()
                        .toList());
    }

    /** One that cannot be understood, as an earlier release may have stored it, selects nothing. */
    public static LabelSelector selector(io.fabric8.kubernetes.api.model.LabelSelector stated) {
        try {
            return Selectors.of(stated);
        } catch (IllegalArgumentException e) {
            return LabelSelector.nothing();
        }
    }
}
