package org.nakhoda.db.store;

/**
 * The value that a watcher's field selector requires of one field.
 *
 * @param field {@code metadata.name}, or one of {@link StoredObject#fields}
 */
public record FieldValue(String field, String value) {
    public static final String NAME = "metadata.name";

    /** The value that an object has; an absent field reads as the empty text. */
    public static FieldValue of(String field, StoredObject object) {
        return new FieldValue(
                field,
                field.equals(NAME) ? object.key().name() : object.fields().getOrDefault(field, ""));
    }
}
