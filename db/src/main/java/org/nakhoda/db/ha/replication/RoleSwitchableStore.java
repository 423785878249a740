package org.nakhoda.db.ha.replication;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.encryption.MasterEncryptionKeys;
import org.nakhoda.db.history.HistoryRangeHash;
import org.nakhoda.db.history.ObjectRangeDigest;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.watch.WatchCache;

/** The store of one master, as the group switches it between leading and following. */
public interface RoleSwitchableStore {
    /** What readers and watchers see; the group writes to it while the store does not lead. */
    WatchCache feed();

    ObjectIndexer indexer();

    MasterEncryptionKeys keys();

    /**
     * Begins the epoch in the database, brings memory up to what is committed, and takes writes.
     *
     * @throws SQLException if the database has been taken from under it
     * @throws org.nakhoda.config.encryption.EncryptionException if the database needs a key that is not here
     */
    void lead(long epoch, String holder) throws SQLException;

    /** A follower has changes up to this revision that the leader lacks: reports the loss, and makes watchers list again. */
    void followerDiverged(String follower, Revision revision);

    /** Whether it takes writes. */
    boolean leads();

    /** No write is begun any more. Returns at once; a commit under way may still end. */
    void depose();

    /** Waits until nothing of an earlier leadership touches memory any more. */
    void settle();

    /**
     * What begins to lead is slower the first time than ever after: does of it what can be done in advance, over a database that
     * takes no writes.
     */
    void warmUp() throws SQLException;

    /** Of the history in the database; waits, for some seconds at most, until it is there. */
    HistoryRangeHash hash(Revision from, Revision to) throws SQLException;

    /**
     * Of the current objects in the database.
     *
     * @param since is waited for, for some seconds at most
     */
    ObjectRangeDigest objects(ObjectRangeDigest.Bounds bounds, Optional<Revision> since) throws SQLException;

    /** How long to pause between two looks whether the database is the leader's. */
    Duration comparing();

    /** A write and a read through to the database; what is wrong, if it leads. */
    Optional<String> probe();

    /** What keeps this master from writing to a shared database, whether it leads or not. */
    Optional<String> probeExternalDatabase();
}
