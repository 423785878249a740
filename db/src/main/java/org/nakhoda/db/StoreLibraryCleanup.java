package org.nakhoda.db;

import java.sql.SQLException;
import org.nakhoda.db.raft.RatisSharedThreads;
import org.nakhoda.db.schema.HibernateCacheCleanup;
import org.postgresql.Driver;

/** Cleans up after the store's libraries. What the store's libraries start or register once for their class loader, and never end. */
public final class StoreLibraryCleanup {
    private StoreLibraryCleanup() {}

    /** For the end of the application, when every store is closed. */
    public static void release() {
        RatisSharedThreads.release();
        HibernateCacheCleanup.remove();

        // where the server has the driver, too, it may be the server's that is seen here
        if (Driver.class.getClassLoader() == StoreLibraryCleanup.class.getClassLoader() && Driver.isRegistered()) {
            try {
                Driver.deregister();
            } catch (SQLException e) {
                throw new IllegalStateException("failed to deregister the JDBC driver", e);
            }
        }
    }
}
