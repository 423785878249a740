package org.nakhoda.node.dra;

/** A ResourceClaim cannot be prepared or unprepared for now. The message is for the pod's owner. */
final class ResourceClaimException extends Exception {
    private static final long serialVersionUID = 1L;

    ResourceClaimException(String message) {
        super(message);
    }
}
