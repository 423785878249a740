package org.nakhoda.api.cel;

/** An expression that cannot be understood, or has no value; the message says why in Kubernetes' words. */
public final class ExpressionException extends Exception {
    private static final long serialVersionUID = 1L;

    ExpressionException(String message) {
        super(message, null, false, false);
    }
}
