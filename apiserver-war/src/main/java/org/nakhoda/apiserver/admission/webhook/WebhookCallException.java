package org.nakhoda.apiserver.admission.webhook;

/** A webhook could not be called, or its response was invalid. */
final class WebhookCallException extends Exception {
    private static final long serialVersionUID = 1L;

    WebhookCallException(String message) {
        super(message);
    }
}
