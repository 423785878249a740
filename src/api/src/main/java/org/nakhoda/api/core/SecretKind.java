package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;

/** Confidential data for pods. */
public final class SecretKind {
    private SecretKind() {}

    public static ResourceType declare() {
        return ResourceType.of("", "v1", "Secret")
                .plural("secrets")
                .selectable("type", o -> JsonTreeAccessors.text(o, "type"))
                .schema(BuiltinSchemas.of("io.k8s.api.core.v1.Secret"))
                .strategy(new SecretStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("Type", "Type of the secret", o -> JsonTreeAccessors.text(o, "type")),
                        ColumnFactories.number("Data", "Number of entries", o -> o.path("data")
                                        .size())
                                .as("string"),
                        ColumnFactories.AGE)
                .build();
    }
}
