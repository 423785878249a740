package org.nakhoda.db.store;

import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.WriteOrigin;

/** A change that is asked for, with its precondition. */
public sealed interface Write {
    ResourceKey key();

    WriteOrigin origin();

    EncodedDocument document();

    default Priority priority() {
        return Priority.NORMAL;
    }

    /** Which writes the store still accepts when disk or memory is nearly full. */
    enum Priority {
        NORMAL,
        /** Keeps the cluster alive or lets a deletion finish. Accepted on a nearly full disk; may use a reserve of memory. */
        ESSENTIAL,
        /** Deletes an object or marks it as deleted, which happens once. Always accepted. */
        DELETION
    }

    /** Holds if no object has this key. */
    record Create(ResourceKey key, EncodedDocument document, WriteOrigin origin, Priority priority) implements Write {
        public Create(ResourceKey key, EncodedDocument document, WriteOrigin origin) {
            this(key, document, origin, Priority.NORMAL);
        }

        public Create(ResourceKey key, EncodedDocument document) {
            this(key, document, WriteOrigin.UNKNOWN);
        }
    }

    /** Holds if the object's revision is {@code expected}. */
    record Update(ResourceKey key, Revision expected, EncodedDocument document, WriteOrigin origin, Priority priority)
            implements Write {
        public Update(ResourceKey key, Revision expected, EncodedDocument document, WriteOrigin origin) {
            this(key, expected, document, origin, Priority.NORMAL);
        }

        public Update(ResourceKey key, Revision expected, EncodedDocument document) {
            this(key, expected, document, WriteOrigin.UNKNOWN);
        }
    }

    /** Holds if the object's revision is {@code expected}; {@code lastState} is what watchers see as deleted. */
    record Delete(ResourceKey key, Revision expected, EncodedDocument lastState, WriteOrigin origin) implements Write {
        public Delete(ResourceKey key, Revision expected, EncodedDocument lastState) {
            this(key, expected, lastState, WriteOrigin.UNKNOWN);
        }

        @Override
        public EncodedDocument document() {
            return lastState;
        }

        @Override
        public Priority priority() {
            return Priority.DELETION;
        }
    }
}
