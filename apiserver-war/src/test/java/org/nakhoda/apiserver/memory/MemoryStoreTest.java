package org.nakhoda.apiserver.memory;

import org.junit.jupiter.api.BeforeEach;
import org.nakhoda.db.ClusterStoreContract;

/** Keeps the fake from drifting away from the real store. */
class MemoryStoreTest extends ClusterStoreContract {
    @BeforeEach
    void openStore() {
        store = new MemoryStore();
    }
}
