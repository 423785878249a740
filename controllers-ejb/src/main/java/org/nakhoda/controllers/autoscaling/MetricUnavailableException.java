package org.nakhoda.controllers.autoscaling;

/** A metric that says nothing now; the message says why, for people. */
final class MetricUnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    MetricUnavailableException(String message) {
        super(message);
    }
}
