package org.nakhoda.api.policy;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** How many pods of a set may be evicted at once. */
public final class PodDisruptionBudgetKind {
    private PodDisruptionBudgetKind() {}

    public static ResourceType declare() {
        return ResourceType.of("policy", "v1", "PodDisruptionBudget")
                .plural("poddisruptionbudgets")
                .shortNames("pdb")
                .subresources("status")
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.policy.v1.PodDisruptionBudget"))
                .strategy(new PodDisruptionBudgetStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("Min Available", "How many must stay", o -> bound(o, "minAvailable")),
                        ColumnFactories.text(
                                "Max Unavailable",
                                "Maximum number of unavailable pods",
                                o -> bound(o, "maxUnavailable")),
                        ColumnFactories.number(
                                "Allowed Disruptions",
                                "Number of pods that may be evicted now",
                                o -> JsonTreeAccessors.number(o.path("status"), "disruptionsAllowed", 0)),
                        ColumnFactories.AGE)
                .build();
    }

    private static String bound(ObjectNode budget, String field) {
        String bound = JsonTreeAccessors.scalar(budget.path("spec").path(field));
        return bound.isEmpty() ? "N/A" : bound;
    }
}
