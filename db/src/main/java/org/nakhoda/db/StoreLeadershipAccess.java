package org.nakhoda.db;

import org.nakhoda.db.membership.MasterAdministration;

/** What the store asks of the masters that it is one of. */
interface StoreLeadershipAccess extends AutoCloseable {
    MasterAdministration masters();

    void awaitCurrent();

    boolean isCurrent();

    @Override
    void close();
}
