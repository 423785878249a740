package org.nakhoda.api.resource;

import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.storage.DriverNames;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;

/** The names by which devices, and what is said of them, are told apart. */
final class DeviceNames {
    private static final int LONGEST_IDENTIFIER = 32;
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private DeviceNames() {}

    /** A field that has a label. */
    static void label(JsonNode parent, String field, FieldPath path, FieldErrors errors) {
        label(JsonTreeAccessors.text(parent, field), path.child(field), errors);
    }

    static void label(String name, FieldPath path, FieldErrors errors) {
        String fault = NameValidation.label(name);
        if (fault != null) {
            errors.invalid(path, name, fault);
        }
    }

    /** An attribute's or a capacity's: an identifier, which belongs to a driver if one is named before it. */
    static void qualified(String name, FieldPath path, FieldErrors errors) {
        int slash = name.indexOf('/');
        if (slash >= 0) {
            String domain = name.substring(0, slash);
            String fault = domain.isEmpty() ? "the domain must not be empty" : DriverNames.fault(domain);
            if (fault != null) {
                errors.invalid(path, domain, fault);
            }
        }
        String identifier = name.substring(slash + 1);
        if (identifier.length() > LONGEST_IDENTIFIER) {
            errors.tooLong(path, LONGEST_IDENTIFIER);
        }
        if (!IDENTIFIER.matcher(identifier).matches()) {
            errors.invalid(path, identifier, "must be letters, digits or '_', and not start with a digit");
        }
    }

    /** The same where a driver has to be named. */
    static void fullyQualified(JsonNode parent, String field, FieldPath path, FieldErrors errors) {
        String name = JsonTreeAccessors.text(parent, field);
        qualified(name, path.child(field), errors);
        if (name.indexOf('/') < 0) {
            errors.invalid(path.child(field), name, "must name a driver before a slash, such as example.com/" + name);
        }
    }

    static void pool(JsonNode parent, String field, FieldPath path, FieldErrors errors) {
        if (!ValueValidation.required(parent, field, path, errors)) {
            return;
        }
        String pool = JsonTreeAccessors.text(parent, field);
        if (pool.length() > NameValidation.SUBDOMAIN_LENGTH) {
            errors.tooLong(path.child(field), NameValidation.SUBDOMAIN_LENGTH);
        }
        for (String part : pool.split("/", -1)) {
            String fault = NameValidation.subdomain(part);
            if (fault != null) {
                errors.invalid(path.child(field), part, fault);
            }
        }
    }

    /** Keys of conditions and taints. */
    static void key(String key, FieldPath path, FieldErrors errors) {
        String fault = NameValidation.qualified(key);
        if (fault != null) {
            errors.invalid(path, key, fault);
        }
    }
}
