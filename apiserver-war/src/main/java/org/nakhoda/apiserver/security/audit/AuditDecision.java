package org.nakhoda.apiserver.security.audit;

import java.util.Set;

/** What the audit policy decides for a request. */
record AuditDecision(AuditLevel level, Set<AuditStage> omittedStages, boolean omitsManagedFields) {
    static final AuditDecision NONE = new AuditDecision(AuditLevel.NONE, Set.of(), false);

    boolean records(AuditStage stage) {
        return level != AuditLevel.NONE && !omittedStages.contains(stage);
    }
}
