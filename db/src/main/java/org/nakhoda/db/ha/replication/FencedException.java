package org.nakhoda.db.ha.replication;

/** An order of a term that is over, or of somebody who cannot have a majority. */
public final class FencedException extends Exception {
    private static final long serialVersionUID = 1L;

    public FencedException(String message) {
        super(message);
    }
}
