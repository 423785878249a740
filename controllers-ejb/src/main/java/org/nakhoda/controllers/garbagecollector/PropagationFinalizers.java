package org.nakhoda.controllers.garbagecollector;

/** The finalizers by which a deletion says what becomes of dependents. */
final class PropagationFinalizers {
    /** Dependents stay and forget their owner first. */
    static final String ORPHAN = "orphan";

    /** Blocking dependents go first. */
    static final String FOREGROUND = "foregroundDeletion";

    private PropagationFinalizers() {}
}
