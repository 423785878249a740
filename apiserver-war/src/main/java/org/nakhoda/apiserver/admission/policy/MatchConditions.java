package org.nakhoda.apiserver.admission.policy;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.cel.AdmissionCelEnvironment;
import org.nakhoda.api.cel.AdmissionCelEnvironment.Dialect;
import org.nakhoda.api.cel.AdmissionCelEnvironment.Result;
import org.nakhoda.api.cel.AdmissionExpression;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.cel.PolicyActivation;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Conditions under which a webhook is called or a policy is asked; all of them must hold. */
public record MatchConditions(List<AdmissionExpression> conditions) {
    private static final String FIELD = "matchConditions";
    private static final MatchConditions NONE = new MatchConditions(List.of());

    /** Those of a stored webhook. */
    public static MatchConditions ofWebhook(JsonNode webhook) {
        return ofWebhook(webhook, FieldPath.ROOT, CompileErrorListener.UNTOLD);
    }

    static MatchConditions ofWebhook(JsonNode webhook, FieldPath path, CompileErrorListener faults) {
        if (webhook.path(FIELD).isEmpty()) {
            return NONE;
        }
        return of(webhook, new PolicyCompiler(new AdmissionCelEnvironment(Dialect.JUDGING, false), faults), path);
    }

    static MatchConditions of(JsonNode parent, PolicyCompiler compiler, FieldPath path) {
        List<AdmissionExpression> conditions = new ArrayList<>();
        int index = 0;
        for (ObjectNode condition : JsonTreeAccessors.objects(parent, FIELD)) {
            conditions.add(compiler.compile(
                    condition, "expression", Result.BOOL, path.child(FIELD).index(index++)));
        }
        return conditions.isEmpty() ? NONE : new MatchConditions(List.copyOf(conditions));
    }

    public boolean isEmpty() {
        return conditions.isEmpty();
    }

    /** One that does not hold outweighs others that cannot be told. */
    public MatchConditionsResult judge(PolicyActivation activation, boolean ignoresFailure) {
        List<String> faults = new ArrayList<>(0);
        for (AdmissionExpression condition : conditions) {
            try {
                if (!condition.holds(activation)) {
                    return new MatchConditionsResult.Unconcerned();
                }
            } catch (ExpressionException e) {
                faults.add(e.getMessage());
            }
        }
        if (faults.isEmpty()) {
            return new MatchConditionsResult.Holds();
        }
        if (ignoresFailure) {
            return new MatchConditionsResult.Unconcerned();
        }
        return new MatchConditionsResult.Failed(
                faults.size() == 1 ? faults.get(0) : "[" + String.join(", ", faults) + "]");
    }
}
