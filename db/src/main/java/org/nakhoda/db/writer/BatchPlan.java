package org.nakhoda.db.writer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;

/**
 * What a batch of writes comes to: each one's outcome, and the events that have to be committed first. Every write sees
 * the ones before it in the batch.
 *
 * @param outcomes one for each write, in order
 * @param events those of the writes whose preconditions hold, in revision order
 * @param origins one for each event
 */
record BatchPlan(List<WriteOutcome> outcomes, List<StoreEvent> events, List<WriteOrigin> origins) {
    /** @param first the first revision to give */
    static BatchPlan of(List<PendingWrite> batch, ClusterStateSnapshot state, Revision first) {
        Planner planner = new Planner(state, first);
        List<WriteOutcome> outcomes = new ArrayList<>(batch.size());
        List<WriteOrigin> origins = new ArrayList<>(batch.size());
        for (PendingWrite pending : batch) {
            WriteOutcome outcome = planner.plan(pending.write());
            outcomes.add(outcome);
            if (outcome instanceof WriteOutcome.Committed) {
                origins.add(pending.write().origin());
            }
        }
        return new BatchPlan(outcomes, planner.events, origins);
    }

    private static final class Planner {
        private final ClusterStateSnapshot state;
        private final List<StoreEvent> events = new ArrayList<>();

        /** What this batch changed; a null value is a deletion. */
        private final Map<ResourceKey, StoredObject> changed = new HashMap<>();

        private Revision next;

        Planner(ClusterStateSnapshot state, Revision first) {
            this.state = state;
            this.next = first;
        }

        WriteOutcome plan(Write write) {
            ResourceKey key = write.key();
            StoredObject current = changed.containsKey(key) ? changed.get(key) : state.get(key);
            if (write instanceof Write.Create create) {
                return current != null
                        ? new WriteOutcome.AlreadyExists(current)
                        : apply(StoreEvent.Type.ADDED, key, create.document(), null);
            }
            if (current == null) {
                return new WriteOutcome.NotFound();
            }
            if (write instanceof Write.Update update) {
                return update.expected().equals(current.revision())
                        ? apply(StoreEvent.Type.MODIFIED, key, update.document(), current)
                        : new WriteOutcome.Conflict(current);
            }
            Write.Delete delete = (Write.Delete) write;
            return delete.expected().equals(current.revision())
                    ? apply(StoreEvent.Type.DELETED, key, delete.lastState(), current)
                    : new WriteOutcome.Conflict(current);
        }

        private WriteOutcome apply(
                StoreEvent.Type type, ResourceKey key, EncodedDocument document, StoredObject previous) {
            StoredObject object = new StoredObject(
                    key,
                    document.uid(),
                    next,
                    document.at(next),
                    document.labels(),
                    document.fields(),
                    document.cacheBytes());
            events.add(new StoreEvent(type, object, previous, true));
            changed.put(key, type == StoreEvent.Type.DELETED ? null : object);
            next = next.next();
            return new WriteOutcome.Committed(object);
        }
    }
}
