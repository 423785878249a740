package org.nakhoda.apiserver.admission.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.cel.AdmissionCelEnvironment.Dialect;
import org.nakhoda.api.cel.AdmissionCelEnvironment.Result;
import org.nakhoda.api.cel.AdmissionExpression;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.cel.PolicyActivation;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Evaluates the expressions of a validating policy for a request, and builds the messages. */
record ValidatingPolicyEvaluator(
        MatchConditions conditions,
        Map<String, AdmissionExpression> variables,
        List<Validation> validations,
        List<Annotation> annotations) {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final int LONGEST_MESSAGE = 5 * 1024;
    private static final int LONGEST_ANNOTATION = 10 * 1024;

    /** @param message computed, if it is */
    record Validation(AdmissionExpression expression, Optional<AdmissionExpression> message, JsonNode stated) {}

    record Annotation(String key, AdmissionExpression value) {}

    /**
     * Something that the policy has against the request.
     *
     * @param index of the expression
     * @param reason the Status's
     * @param fault whether that could not be told, so that the failure policy speaks
     */
    record Objection(int index, String message, String reason, boolean fault) {}

    /** @param annotations for the audit log, without the policy's name */
    record Outcome(List<Objection> objections, Map<String, String> annotations) {
        static final Outcome NOTHING = new Outcome(List.of(), Map.of());
    }

    static ValidatingPolicyEvaluator compile(JsonNode spec) {
        return compile(spec, CompileErrorListener.UNTOLD);
    }

    static ValidatingPolicyEvaluator compile(JsonNode spec, CompileErrorListener faults) {
        PolicyCompiler compiler = PolicyCompiler.of(spec, Dialect.JUDGING, faults);
        MatchConditions conditions = MatchConditions.of(spec, compiler, SPEC);
        Map<String, AdmissionExpression> variables = compiler.variables(spec, SPEC);
        List<Validation> validations = new ArrayList<>();
        int index = 0;
        for (ObjectNode stated : JsonTreeAccessors.objects(spec, "validations")) {
            FieldPath path = SPEC.child("validations").index(index++);
            AdmissionExpression expression = compiler.compile(stated, "expression", Result.BOOL, path);
            Optional<AdmissionExpression> message =
                    JsonTreeAccessors.text(stated, "messageExpression").isBlank()
                            ? Optional.empty()
                            : Optional.of(compiler.compile(stated, "messageExpression", Result.STRING, false, path));
            validations.add(new Validation(expression, message, stated));
        }
        List<Annotation> annotations = new ArrayList<>();
        index = 0;
        for (ObjectNode stated : JsonTreeAccessors.objects(spec, "auditAnnotations")) {
            FieldPath path = SPEC.child("auditAnnotations").index(index++);
            annotations.add(new Annotation(
                    JsonTreeAccessors.text(stated, "key"),
                    compiler.compile(stated, "valueExpression", Result.STRING_OR_NULL, path)));
        }
        return new ValidatingPolicyEvaluator(conditions, variables, List.copyOf(validations), List.copyOf(annotations));
    }

    Outcome judge(PolicyActivation activation, boolean ignoresFailure) {
        if (!conditions.isEmpty()) {
            MatchConditionsResult matched = conditions.judge(activation, ignoresFailure);
            if (matched instanceof MatchConditionsResult.Failed failed) {
                return new Outcome(List.of(fault(0, failed.why())), Map.of());
            }
            if (matched instanceof MatchConditionsResult.Unconcerned) {
                return Outcome.NOTHING;
            }
        }
        List<Objection> objections = new ArrayList<>(0);
        for (int i = 0; i < validations.size(); i++) {
            try {
                if (!validations.get(i).expression().holds(activation)) {
                    objections.add(new Objection(
                            i, message(validations.get(i), activation), reason(validations.get(i)), false));
                }
            } catch (ExpressionException e) {
                if (!ignoresFailure) {
                    objections.add(fault(i, e.getMessage()));
                }
            }
        }
        return new Outcome(objections, annotate(activation, ignoresFailure, objections));
    }

    private static Objection fault(int index, String why) {
        return new Objection(index, why, "Invalid", true);
    }

    private static String reason(Validation validation) {
        String reason = JsonTreeAccessors.text(validation.stated(), "reason");
        return reason.isEmpty() ? "Invalid" : reason;
    }

    private static String message(Validation validation, PolicyActivation activation) {
        if (validation.message().isPresent()) {
            try {
                String computed =
                        validation.message().get().text(activation).orElse("").strip();
                if (!computed.isEmpty() && computed.indexOf('\n') < 0 && computed.length() <= LONGEST_MESSAGE) {
                    return computed;
                }
            } catch (ExpressionException e) {
                // a message that cannot be computed is worded as if there were none
            }
        }
        String stated = JsonTreeAccessors.text(validation.stated(), "message").strip();
        return stated.isEmpty()
                ? "failed expression: " + validation.expression().text().strip()
                : stated;
    }

    private Map<String, String> annotate(
            PolicyActivation activation, boolean ignoresFailure, List<Objection> objections) {
        if (annotations.isEmpty()) {
            return Map.of();
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (Annotation annotation : annotations) {
            try {
                String value = annotation.value().text(activation).orElse("").strip();
                if (!value.isEmpty()) {
                    values.put(
                            annotation.key(),
                            value.length() > LONGEST_ANNOTATION ? value.substring(0, LONGEST_ANNOTATION) : value);
                }
            } catch (ExpressionException e) {
                if (!ignoresFailure) {
                    objections.add(fault(validations.size(), e.getMessage()));
                }
            }
        }
        return values;
    }
}
