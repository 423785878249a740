package org.nakhoda.node.volume;

/** A volume that cannot be had now; it is tried again. */
public final class VolumeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean pending;

    public VolumeException(String message) {
        this(message, null, false);
    }

    public VolumeException(String message, Throwable cause) {
        this(message, cause, false);
    }

    private VolumeException(String message, Throwable cause, boolean pending) {
        super(message, cause);
        this.pending = pending;
    }

    /** New content has been requested. Files that an earlier agent process wrote may be used meanwhile. */
    static VolumeException pending(String message) {
        return new VolumeException(message, null, true);
    }

    boolean isPending() {
        return pending;
    }
}
