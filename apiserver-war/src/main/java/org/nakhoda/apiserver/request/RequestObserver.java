package org.nakhoda.apiserver.request;

/** Learns of every request: the place of audit and metrics. Called on the request's thread; cheap. */
public interface RequestObserver {
    /**
     * @param nanos since the request began
     * @param bytes of the body, or -1 if that is not known yet
     * @param throttled whether flow control rejected the request
     */
    record Outcome(int status, long nanos, long bytes, boolean throttled) {}

    void started(RequestInfo target);

    /**
     * The answer is there; what is written piece by piece is still to be written.
     *
     * @param request has no caller if authentication failed
     */
    void answered(ApiRequest request, RequestInfo target, Outcome outcome);

    /** An answer over time has ended. Called once, on whatever thread ended it, after {@link #answered}. */
    void ended(RequestInfo target, int status);
}
