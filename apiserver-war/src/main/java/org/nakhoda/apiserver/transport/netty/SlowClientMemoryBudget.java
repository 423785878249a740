package org.nakhoda.apiserver.transport.netty;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A memory budget for the clients that the server is waiting for, ordered by their last progress. When they weigh too much together, the one
 * who has stood still for longest is sent away: so those who dawdle make room for those who don't, however many they are. Belongs to one
 * thread.
 */
final class SlowClientMemoryBudget {
    private final long capacity;
    private final long patienceNanos;
    private final LongSupplier nanoTime;
    private final Set<Place> places = new LinkedHashSet<>();
    private long load;

    SlowClientMemoryBudget(long capacity, Duration patience, LongSupplier nanoTime) {
        this.capacity = capacity;
        this.patienceNanos = patience.toNanos();
        this.nanoTime = nanoTime;
    }

    /** @param sendAway frees what was held; the place has been left by then */
    Place place(Runnable sendAway) {
        return new Place(sendAway);
    }

    /** Sends away who has stood still for too long. */
    void sweep() {
        long now = nanoTime.getAsLong();
        while (!places.isEmpty() && now - first().since > patienceNanos) {
            sendAwayFirst();
        }
    }

    long load() {
        return load;
    }

    private Place first() {
        return places.iterator().next();
    }

    private void sendAwayFirst() {
        Place first = first();
        first.leave();
        first.sendAway.run();
    }

    /** Of one holder, who may come and go many times. */
    final class Place {
        private final Runnable sendAway;
        private long weight;
        private long since;

        private Place(Runnable sendAway) {
            this.sendAway = sendAway;
        }

        /**
         * Holds so many bytes now. Anybody may have been sent away when this returns, the caller too.
         *
         * @param bytes more than none
         */
        void hold(long bytes) {
            if (weight == 0) {
                since = nanoTime.getAsLong();
                places.add(this);
            }
            load += bytes - weight;
            weight = bytes;
            while (load > capacity) {
                sendAwayFirst();
            }
        }

        /** As {@link #hold}, after some progress. */
        void advance(long bytes) {
            leave();
            hold(bytes);
        }

        void leave() {
            if (weight > 0) {
                places.remove(this);
                load -= weight;
                weight = 0;
            }
        }
    }
}
