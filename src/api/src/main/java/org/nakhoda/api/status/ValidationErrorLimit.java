package org.nakhoda.api.status;

/**
 * Ends the check of an object whose errors would not fit into memory: each error repeats its field's path, which the client chooses.
 * It throws instead of dropping errors, because callers compare an object's errors with those of its stored state.
 */
public final class ValidationErrorLimit {
    private static final int MAX_CHARACTERS = 8 << 20;
    private static final int PER_ERROR = 100;
    private static final int MAX_SHOWN = 500;

    private long used;
    private String first;

    /** @throws ApiException INVALID if there are too many errors */
    public void add(String field, String message) {
        if (first == null) {
            first = shortened(field) + ": " + shortened(message);
        }
        used += PER_ERROR + field.length() + message.length();
        if (used > MAX_CHARACTERS) {
            throw ApiException.of(Reason.INVALID, "the object has too many errors to list; the first is " + first);
        }
    }

    private static String shortened(String text) {
        return text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text;
    }
}
