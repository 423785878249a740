package org.nakhoda.apiserver.request;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** Limits how many requests are worked on at a time. */
@FunctionalInterface
public interface FlowControl {
    int RETRY_AFTER_SECONDS = 1;

    /** Finds out what kind of traffic a request is. Fast: every request comes by. */
    Flow flow(ApiRequest request, RequestInfo target, UserInfo caller);

    /** Requests that are limited together. */
    interface Flow {
        /** Is never kept waiting, and says nothing about itself. */
        Flow UNLIMITED = new Flow() {
            @Override
            public Map<String, String> headers() {
                return Map.of();
            }

            @Override
            public Permit enter(RequestInfo target, UserInfo caller, Waiter waiter) {
                return Permit.NONE;
            }

            @Override
            public Optional<Permit> tryEnter() {
                return Optional.of(Permit.NONE);
            }

            @Override
            public Ticket enqueue(RequestInfo target, UserInfo caller) {
                throw new IllegalStateException("an unlimited flow has no queue");
            }
        };

        /** What the client is told of the decision. */
        Map<String, String> headers();

        /**
         * Takes a seat, and waits for one on the calling thread if it has to.
         *
         * @throws org.nakhoda.api.status.ApiException TOO_MANY_REQUESTS
         */
        Permit enter(RequestInfo target, UserInfo caller, Waiter waiter);

        /** Takes a place if one is free now. */
        Optional<Permit> tryEnter();

        /** Queues a request for which {@link #tryEnter} has found no seat. Does not block. */
        Ticket enqueue(RequestInfo target, UserInfo caller);
    }

    /** Who waits for a seat on a thread. */
    enum Waiter {
        /** Holds one of the API port's workers, so only a few may wait. */
        CLIENT,
        /** The master that has forwarded the request limits how many there are. */
        FORWARDED,
        /** The scheduler or a controller of this process, whose workers are few. Takes its turn, but is never rejected. */
        COMPONENT
    }

    /** A request's place in a queue, which needs no thread. Its holder calls {@link #redeem} or {@link #cancel} in every case. Thread-safe. */
    interface Ticket {
        /** Completes when the request has got a seat or was rejected. What depends on it must not block. */
        CompletionStage<Void> settled();

        /** How long after it was queued the holder is to call {@link #expire}. */
        Duration timeout();

        /** Rejects the request if it is still waiting. */
        void expire();

        /**
         * Hands over the seat of a settled ticket.
         *
         * @throws org.nakhoda.api.status.ApiException TOO_MANY_REQUESTS
         */
        Permit redeem();

        /** Leaves the queue, or frees a seat that was not redeemed. Idempotent. */
        void cancel();
    }

    /** A place among the requests in flight; closed once. */
    @FunctionalInterface
    interface Permit extends AutoCloseable {
        Permit NONE = () -> {};

        @Override
        void close();
    }
}
