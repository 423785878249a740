package org.nakhoda.api.scheduling;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;

/** A name for a pod priority. */
public final class PriorityClassKind {
    private PriorityClassKind() {}

    public static ResourceType declare() {
        return ResourceType.of("scheduling.k8s.io", "v1", "PriorityClass")
                .plural("priorityclasses")
                .shortNames("pc")
                .clusterScoped()
                .schema(BuiltinSchemas.of("io.k8s.api.scheduling.v1.PriorityClass"))
                .strategy(new PriorityClassStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.number("Value", "The priority", o -> JsonTreeAccessors.number(o, "value", 0)),
                        ColumnFactories.text(
                                        "Global-Default",
                                        "Whether pods without a class get it",
                                        o -> Boolean.toString(JsonTreeAccessors.flag(o, "globalDefault")))
                                .as("boolean"),
                        ColumnFactories.AGE,
                        ColumnFactories.text(
                                "PreemptionPolicy",
                                "Whether its pods may preempt others",
                                o -> JsonTreeAccessors.text(o, "preemptionPolicy")))
                .build();
    }
}
