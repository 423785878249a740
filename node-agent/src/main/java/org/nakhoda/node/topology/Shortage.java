package org.nakhoda.node.topology;

/** A container cannot have what it demands. */
public final class Shortage extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;

    public Shortage(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** One that the scheduler should have foreseen. */
    public static Shortage unexpected(String cause) {
        return new Shortage("UnexpectedAdmissionError", "Allocate failed due to " + cause + ", which is unexpected");
    }

    /** That of the refused pod's status. */
    public String reason() {
        return reason;
    }
}
