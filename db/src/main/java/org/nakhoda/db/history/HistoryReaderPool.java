package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a few read the past at a time: each has a connection, of which the writer and the masters need some too. */
public final class HistoryReaderPool {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryReaderPool.class);
    private static final int AT_ONCE = 4;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Semaphore places = new Semaphore(AT_ONCE, true);
    private final DataSource dataSource;
    private final ObjectIndexer indexer;
    private final DocumentEncryption encryption;

    public HistoryReaderPool(DataSource dataSource, ObjectIndexer indexer, DocumentEncryption encryption) {
        this.dataSource = dataSource;
        this.indexer = indexer;
        this.encryption = encryption;
    }

    /**
     * Waits for a place, and until the database, which may be a standby, has what memory has.
     *
     * @throws StoreException OVERLOADED or UNAVAILABLE
     */
    public HistoryReader open(ClusterStateSnapshot state) {
        enter();
        Connection connection = null;
        boolean opened = false;
        try {
            connection = dataSource.getConnection();
            StandbyAwareHistory.awaitReplayed(connection, state.revision());
            Connection held = connection;
            AtomicBoolean left = new AtomicBoolean();
            HistoryReader past = new PostgresHistoryReader(state, connection, indexer, encryption, () -> {
                if (!left.getAndSet(true)) {
                    leave(held);
                }
            });
            opened = true;
            return past;
        } catch (SQLException | IllegalStateException e) {
            throw new StoreException(StoreException.Reason.UNAVAILABLE, e.getMessage(), e);
        } finally {
            if (!opened) {
                leave(connection);
            }
        }
    }

    private void enter() {
        try {
            if (!places.tryAcquire(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new StoreException(StoreException.Reason.OVERLOADED, "too many concurrent readers", null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(
                    StoreException.Reason.UNAVAILABLE, "interrupted while waiting for a connection", e);
        }
    }

    /** @param connection null if there was none */
    private void leave(Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            LOG.debug("Failed to close a broken connection", e);
        } finally {
            places.release();
        }
    }
}
