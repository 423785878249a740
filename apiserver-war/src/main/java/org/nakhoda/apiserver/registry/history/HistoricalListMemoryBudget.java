package org.nakhoda.apiserver.registry.history;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Set;

/**
 * Memory for the documents that lists of the past have read from the database, until their clients have received them. One user gets
 * half of it. A share whose response is never sent is given back when it is garbage.
 */
final class HistoricalListMemoryBudget {
    private final long capacity;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Set<Entry> entries = new HashSet<>();

    HistoricalListMemoryBudget(long capacity) {
        this.capacity = capacity;
    }

    long perUser() {
        return capacity / 2;
    }

    Share open(String user) {
        return new Share(user);
    }

    private static final class Entry {
        private final WeakReference<Share> share;
        private final String user;
        private long bytes;

        Entry(Share share, String user) {
            this.share = new WeakReference<>(share);
            this.user = user;
        }
    }

    /** Of one list. */
    final class Share {
        private final Entry entry;

        private Share(String user) {
            this.entry = new Entry(this, user);
        }

        /** @return false if the budget has no room for so many bytes in all; what is held stays as it was then */
        boolean hold(long bytes) {
            synchronized (lock) {
                entries.removeIf(other -> other.share.get() == null);
                long all = bytes;
                long own = bytes;
                for (Entry other : entries) {
                    if (other != entry) {
                        all += other.bytes;
                        own += other.user.equals(entry.user) ? other.bytes : 0;
                    }
                }
                if (all > capacity || own > perUser()) {
                    return false;
                }
                entry.bytes = bytes;
                entries.add(entry);
                return true;
            }
        }

        /** Idempotent. */
        void release() {
            synchronized (lock) {
                entries.remove(entry);
            }
        }
    }
}
