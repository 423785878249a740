package org.nakhoda.host;

/** An error that the user can correct. Only its message is shown. */
public final class UserErrorException extends Exception {
    private static final long serialVersionUID = 1L;

    public UserErrorException(String message) {
        super(message);
    }
}
