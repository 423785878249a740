package org.nakhoda.apiserver.audit;

import java.util.Set;

/** What a policy says about a request. */
record Treatment(Level level, Set<Stage> omittedStages, boolean omitsManagedFields) {
    static final Treatment NONE = new Treatment(Level.NONE, Set.of(), false);

    boolean records(Stage stage) {
        return level != Level.NONE && !omittedStages.contains(stage);
    }
}
