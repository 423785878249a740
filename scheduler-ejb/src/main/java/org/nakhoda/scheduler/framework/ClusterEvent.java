package org.nakhoda.scheduler.framework;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** A change in the cluster that may wake waiting pods. */
public sealed interface ClusterEvent {
    /** It may serve an extended resource, which is as if every node had more. */
    ClusterEvent DEVICE_CLASS = new Other(Kind.NODE);

    Kind kind();

    /** What a plugin may wait for. */
    enum Kind {
        NODE("a node is added or updated"),
        NODE_GONE("a node is deleted"),
        POD_FREED("a pod terminates or reduces its requests"),
        POD_PLACED("a pod is bound to a node"),
        POD_CHANGED("a pod's labels change or it starts terminating"),
        NAMESPACE("a namespace's labels change"),
        CLAIM("one of its volume claims changes"),
        STORAGE("volumes, their classes or drivers change"),
        DEVICES("devices, their classes or claims change");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** The nearest of kube-scheduler's events. */
        public String metricLabel() {
            return switch (this) {
                case NODE -> "NodeUpdate";
                case NODE_GONE -> "NodeDelete";
                case POD_FREED -> "AssignedPodDelete";
                case POD_PLACED -> "AssignedPodAdd";
                case POD_CHANGED -> "AssignedPodUpdate";
                case NAMESPACE -> "NamespaceUpdate";
                case CLAIM -> "PersistentVolumeClaimUpdate";
                case STORAGE -> "PersistentVolumeUpdate";
                case DEVICES -> "ResourceClaimUpdate";
            };
        }

        /** Completes "when". */
        public String words() {
            return words;
        }
    }

    /** @param before empty if the node is new */
    record NodeChanged(Optional<NodeAttributes> before, NodeAttributes after) implements ClusterEvent {
        @Override
        public Kind kind() {
            return Kind.NODE;
        }

        /** Whether the node is new, or this part of it. */
        public boolean in(Function<NodeAttributes, Object> part) {
            return before.isEmpty() || !part.apply(before.get()).equals(part.apply(after));
        }

        /** Whether something holds of the node that did not. */
        public boolean became(Predicate<NodeAttributes> fit) {
            return fit.test(after) && before.filter(fit).isEmpty();
        }
    }

    /** @param states the pod as it was and as it is, as far as it took room */
    record PodChanged(Kind kind, List<PodInfo> states) implements ClusterEvent {
        public static PodChanged freed(PodInfo pod) {
            return new PodChanged(Kind.POD_FREED, List.of(pod));
        }

        public boolean any(Predicate<PodInfo> test) {
            return states.stream().anyMatch(test);
        }
    }

    /** A claim to a volume came, changed or went. */
    record ClaimChanged(ObjectName claim) implements ClusterEvent {
        @Override
        public Kind kind() {
            return Kind.CLAIM;
        }
    }

    /** One of which no plugin asks more than its kind. */
    record Other(Kind kind) implements ClusterEvent {}
}
