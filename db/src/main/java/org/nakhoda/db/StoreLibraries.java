package org.nakhoda.db;

import java.sql.SQLException;
import org.nakhoda.db.raft.RaftLibrary;
import org.nakhoda.db.schema.HibernateNotes;
import org.postgresql.Driver;

/** What the store's libraries start or register once for their class loader, and never end. */
public final class StoreLibraries {
    private StoreLibraries() {}

    /** For the end of the application, when every store is closed. */
    public static void release() {
        RaftLibrary.release();
        HibernateNotes.remove();

        // where the server has the driver, too, it may be the server's that is seen here
        if (Driver.class.getClassLoader() == StoreLibraries.class.getClassLoader() && Driver.isRegistered()) {
            try {
                Driver.deregister();
            } catch (SQLException e) {
                throw new IllegalStateException("the database's driver stays registered", e);
            }
        }
    }
}
