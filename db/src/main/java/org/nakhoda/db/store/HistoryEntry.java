package org.nakhoda.db.store;

import java.time.Instant;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;

/**
 * A write of the history, without its document.
 *
 * @param time the database's, of the commit
 * @param previous the revision of the state before; {@link Revision#NONE} for an addition
 */
public record HistoryEntry(
        Revision revision,
        Instant time,
        StoreEvent.Type type,
        ResourceKey key,
        String uid,
        Revision previous,
        WriteOrigin origin) {}
