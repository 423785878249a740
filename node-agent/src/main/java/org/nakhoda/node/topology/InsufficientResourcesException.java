package org.nakhoda.node.topology;

/** A container's request cannot be satisfied. */
public final class InsufficientResourcesException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;

    public InsufficientResourcesException(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** One that the scheduler should have foreseen. */
    public static InsufficientResourcesException unexpected(String cause) {
        return new InsufficientResourcesException(
                "UnexpectedAdmissionError", "Allocate failed due to " + cause + ", which is unexpected");
    }

    /** That of the refused pod's status. */
    public String reason() {
        return reason;
    }
}
