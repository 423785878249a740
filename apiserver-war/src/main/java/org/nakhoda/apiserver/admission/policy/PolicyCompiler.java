package org.nakhoda.apiserver.admission.policy;

import java.util.LinkedHashMap;
import java.util.Map;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.cel.AdmissionCelEnvironment;
import org.nakhoda.api.cel.AdmissionCelEnvironment.Dialect;
import org.nakhoda.api.cel.AdmissionCelEnvironment.Result;
import org.nakhoda.api.cel.AdmissionExpression;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compiles the expressions of one policy, in the order in which they stand. */
final class PolicyCompiler {
    private final AdmissionCelEnvironment language;
    private final CompileErrorListener faults;

    PolicyCompiler(AdmissionCelEnvironment language, CompileErrorListener faults) {
        this.language = language;
        this.faults = faults;
    }

    /** For a policy: its expressions see parameters if it says of which kind they are. */
    static PolicyCompiler of(JsonNode spec, Dialect dialect, CompileErrorListener faults) {
        return new PolicyCompiler(
                new AdmissionCelEnvironment(dialect, spec.path("paramKind").isObject()), faults);
    }

    AdmissionExpression compile(JsonNode parent, String field, Result result, FieldPath path) {
        return compile(parent, field, result, true, path);
    }

    AdmissionExpression compile(JsonNode parent, String field, Result result, boolean authorizer, FieldPath path) {
        String text = JsonTreeAccessors.text(parent, field);
        try {
            return language.compile(text, result, authorizer);
        } catch (ExpressionException e) {
            faults.at(path.child(field), text, e);
            return AdmissionExpression.faulty(text, e);
        }
    }

    /** Variables see those before them. */
    Map<String, AdmissionExpression> variables(JsonNode spec, FieldPath path) {
        Map<String, AdmissionExpression> variables = new LinkedHashMap<>();
        int index = 0;
        for (ObjectNode variable : JsonTreeAccessors.objects(spec, "variables")) {
            String name = JsonTreeAccessors.text(variable, "name");
            AdmissionExpression expression = compile(
                    variable, "expression", Result.ANY, path.child("variables").index(index++));
            language.declare(name, expression);
            variables.put(name, expression);
        }
        return variables;
    }
}
