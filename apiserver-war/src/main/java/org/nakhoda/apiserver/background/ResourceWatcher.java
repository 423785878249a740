package org.nakhoda.apiserver.background;

import java.util.HashSet;
import java.util.Set;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;

/**
 * Tells a receiver every object of one resource and every later change, when it is asked to. Changes wait in the store's stream
 * until then; if they were too many, the resource is listed anew. Guarded by its owner's lock.
 */
public final class ResourceWatcher implements AutoCloseable {
    private final ClusterStore store;
    private final GroupResource resource;
    private final Receiver receiver;
    private final Set<ResourceKey> present = new HashSet<>();
    private WatchStream changes;
    private boolean closed;

    /** Is called within {@link ResourceWatcher#follow}. */
    public interface Receiver {
        /**
         * Replaces whatever was known under its key. After a new list that may be the same state again, or another object
         * whose end was never told.
         */
        void present(StoredObject object);

        void gone(ResourceKey key);
    }

    public ResourceWatcher(ClusterStore store, GroupResource resource, Receiver receiver) {
        this.store = store;
        this.resource = resource;
        this.receiver = receiver;
    }

    /** @return false if nothing has changed since the last call, or it is closed */
    public boolean follow() {
        if (closed) {
            return false;
        }
        if (changes != null) {
            WatchStream.Batch batch = changes.drain(Integer.MAX_VALUE);
            for (StoreEvent event : batch.events()) {
                if (event.type() == StoreEvent.Type.DELETED) {
                    gone(event.object().key());
                } else {
                    present(event.object());
                }
            }
            if (batch.state() == WatchStream.State.OPEN) {
                return !batch.events().isEmpty();
            }
            changes.close();
            changes = null;
        }
        relist();
        return true;
    }

    private void relist() {
        ListResult listing = store.list(resource, "");
        Set<ResourceKey> before = new HashSet<>(present);
        for (StoredObject object : listing.objects()) {
            before.remove(object.key());
            present(object);
        }
        before.forEach(this::gone);
        try {
            changes = store.watch(resource, "", listing.revision());
        } catch (CompactedException e) {
            changes = null; // the next call lists again
        }
    }

    /** Runs {@code signal} once when there is something to follow; to be called right after {@link #follow}. */
    public void onReady(Runnable signal) {
        if (closed) {
            return;
        }
        if (changes == null) {
            signal.run();
        } else {
            changes.onReady(signal);
        }
    }

    private void present(StoredObject object) {
        present.add(object.key());
        receiver.present(object);
    }

    private void gone(ResourceKey key) {
        present.remove(key);
        receiver.gone(key);
    }

    @Override
    public void close() {
        closed = true;
        if (changes != null) {
            changes.close();
        }
    }
}
