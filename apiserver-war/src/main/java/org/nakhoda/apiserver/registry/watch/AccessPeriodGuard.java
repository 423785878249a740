package org.nakhoda.apiserver.registry.watch;

import org.nakhoda.api.meta.Revision;

/** Limits one watch, or another read, to the period that its caller's rights cover. */
public interface AccessPeriodGuard {
    /** @throws org.nakhoda.api.status.ApiException EXPIRED if the caller may not see what has happened since this revision */
    void requireAccessSince(Revision revision);

    /** Whether the rights that opened the watch do not cover further events. Never waits. */
    boolean isOutlived();
}
