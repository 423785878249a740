package org.nakhoda.node.status;

import java.util.Set;

/** The types of the conditions of a pod that its node writes. */
public final class NodeOwnedConditions {
    public static final String RESIZE_PENDING = "PodResizePending";
    public static final String RESIZE_IN_PROGRESS = "PodResizeInProgress";

    static final String SANDBOX_READY = "PodReadyToStartContainers";
    static final String INITIALIZED = "Initialized";
    static final String READY = "Ready";
    static final String CONTAINERS_READY = "ContainersReady";
    static final String SCHEDULED = "PodScheduled";
    static final String RESTARTING = "AllContainersRestarting";

    /** Those that are taken away when they hold no more. */
    public static final Set<String> PASSING = Set.of(RESIZE_PENDING, RESIZE_IN_PROGRESS);

    public static final Set<String> ALL = Set.of(
            SANDBOX_READY,
            INITIALIZED,
            READY,
            CONTAINERS_READY,
            SCHEDULED,
            RESTARTING,
            RESIZE_PENDING,
            RESIZE_IN_PROGRESS);

    private NodeOwnedConditions() {}
}
