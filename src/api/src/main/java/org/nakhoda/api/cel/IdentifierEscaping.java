package org.nakhoda.api.cel;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nakhoda.api.validation.CelReservedWords;

/** How expressions name fields whose names are no identifiers: {@code a-b} is {@code a__dash__b}. */
final class IdentifierEscaping {
    private static final Pattern NAMEABLE = Pattern.compile("[a-zA-Z_./-][a-zA-Z0-9_./-]*");

    private IdentifierEscaping() {}

    /** All names of a field in expressions. A reserved word such as {@code namespace} works both escaped and as it is. */
    static List<String> identifiers(String field) {
        return CelReservedWords.ALL.contains(field)
                ? List.of("__" + field + "__", field)
                : escaped(field).stream().toList();
    }

    /** Empty if no expression can name the field. */
    static Optional<String> escaped(String field) {
        if (CelReservedWords.ALL.contains(field)) {
            return Optional.of("__" + field + "__");
        }
        if (!NAMEABLE.matcher(field).matches()) {
            return Optional.empty();
        }
        return Optional.of(field.replace("__", "__underscores__")
                .replace(".", "__dot__")
                .replace("-", "__dash__")
                .replace("/", "__slash__"));
    }
}
