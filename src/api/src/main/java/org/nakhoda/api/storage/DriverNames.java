package org.nakhoda.api.storage;

import java.util.Locale;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;

/** Names of CSI drivers: DNS subdomains of at most 63 characters, whatever their case. */
public final class DriverNames {
    private static final int MOST_CHARACTERS = 63;

    private DriverNames() {}

    /** Null if {@code name} is good, else what it must be. */
    public static String fault(String name) {
        return name.length() > MOST_CHARACTERS
                ? "must be no more than " + MOST_CHARACTERS + " characters"
                : NameValidation.subdomain(name.toLowerCase(Locale.ROOT));
    }

    /** Absent or empty is a fault. */
    public static void required(JsonNode parent, String field, FieldPath path, FieldErrors errors) {
        if (ValueValidation.required(parent, field, path, errors)) {
            String fault = fault(JsonTreeAccessors.text(parent, field));
            if (fault != null) {
                errors.invalid(path.child(field), parent.path(field), fault);
            }
        }
    }
}
