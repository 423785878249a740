package org.nakhoda.apiserver.request;

import java.util.function.Supplier;

/** What {@link ApiRouter#handleOrQueue} has made of a request. */
public sealed interface RoutingResult {
    record Handled(ApiResponse response) implements RoutingResult {}

    /**
     * The request waits for a seat. It has not been counted or audited yet.
     *
     * @param resume handles or rejects the request; to be called once the ticket is settled, on a thread that may block
     */
    record Queued(FlowControl.Ticket ticket, Supplier<ApiResponse> resume) implements RoutingResult {}
}
