package org.nakhoda.apiserver.admission.policy;

import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;

/** Receives each expression that does not compile, with its position. */
@FunctionalInterface
interface CompileErrorListener {
    /** What is stored is used as far as it can be: an expression at fault says so when it is asked for its value. */
    CompileErrorListener UNTOLD = (path, text, fault) -> {};

    void at(FieldPath path, String text, ExpressionException fault);

    static CompileErrorListener into(FieldErrors errors) {
        return (path, text, fault) -> errors.invalid(path, text, fault.getMessage());
    }
}
