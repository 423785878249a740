package org.nakhoda.config.encryption;

/** The configuration is wrong, lacks a key, or does not open a document. The message says what to do. */
public class EncryptionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public EncryptionException(String message) {
        super(message);
    }
}
