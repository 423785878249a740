package org.nakhoda.apiserver.registry;

import java.util.function.Consumer;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.FieldErrors;

/** Turns a kind's validation errors into a response that names every invalid field. */
final class ValidationErrors {
    private ValidationErrors() {}

    /**
     * @throws ApiException INVALID
     */
    static void check(ResourceType type, String name, Consumer<FieldErrors> rules) {
        check(type.group(), type.kind(), name, rules);
    }

    static void check(String group, String kind, String name, Consumer<FieldErrors> rules) {
        FieldErrors errors = new FieldErrors();
        rules.accept(errors);
        if (!errors.isEmpty()) {
            throw ApiException.invalid(group, kind, name, errors.causes());
        }
    }
}
