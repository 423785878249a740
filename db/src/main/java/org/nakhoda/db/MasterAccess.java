package org.nakhoda.db;

import org.nakhoda.db.masters.Masters;

/** What the store asks of the masters that it is one of. */
interface MasterAccess extends AutoCloseable {
    Masters masters();

    void awaitCurrent();

    boolean isCurrent();

    @Override
    void close();
}
