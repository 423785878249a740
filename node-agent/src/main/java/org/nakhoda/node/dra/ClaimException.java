package org.nakhoda.node.dra;

/** A claim is not prepared, or not given back, for now. The message is for the pod's owner. */
final class ClaimException extends Exception {
    private static final long serialVersionUID = 1L;

    ClaimException(String message) {
        super(message);
    }
}
