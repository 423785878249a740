package org.nakhoda.node.policy;

/** A NetworkPolicy is invalid or too large. The message is for its owner, and contains no text from the policy. */
final class UnusablePolicyException extends Exception {
    private static final long serialVersionUID = 1L;

    UnusablePolicyException(String message) {
        super(message);
    }
}
