package org.nakhoda.db.store;

import org.nakhoda.api.backup.Origin;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;

/** A change that is asked for, with its precondition. */
public sealed interface Write {
    ResourceKey key();

    Origin origin();

    Document document();

    /** Holds if no object has this key. */
    record Create(ResourceKey key, Document document, Origin origin) implements Write {
        public Create(ResourceKey key, Document document) {
            this(key, document, Origin.UNKNOWN);
        }
    }

    /** Holds if the object's revision is {@code expected}. */
    record Update(ResourceKey key, Revision expected, Document document, Origin origin) implements Write {
        public Update(ResourceKey key, Revision expected, Document document) {
            this(key, expected, document, Origin.UNKNOWN);
        }
    }

    /** Holds if the object's revision is {@code expected}; {@code lastState} is what watchers see as deleted. */
    record Delete(ResourceKey key, Revision expected, Document lastState, Origin origin) implements Write {
        public Delete(ResourceKey key, Revision expected, Document lastState) {
            this(key, expected, lastState, Origin.UNKNOWN);
        }

        @Override
        public Document document() {
            return lastState;
        }
    }
}
