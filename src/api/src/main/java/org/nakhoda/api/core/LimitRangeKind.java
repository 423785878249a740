package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;

/** Bounds and defaults for what pods of a namespace ask for. */
public final class LimitRangeKind {
    private LimitRangeKind() {}

    public static ResourceType declare() {
        return ResourceType.of("", "v1", "LimitRange")
                .plural("limitranges")
                .shortNames("limits")
                .createdByUpdate()
                .schema(BuiltinSchemas.of("io.k8s.api.core.v1.LimitRange"))
                .strategy(new LimitRangeStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                        "Created At",
                                        "Time of creation",
                                        o -> JsonTreeAccessors.text(o, "metadata", "creationTimestamp"))
                                .as("date"))
                .build();
    }
}
