package org.nakhoda.api.discovery;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;

/** A part of the addresses behind a service. */
public final class EndpointSliceKind {
    private EndpointSliceKind() {}

    public static ResourceType declare() {
        return ResourceType.of("discovery.k8s.io", "v1", "EndpointSlice")
                .plural("endpointslices")
                .schema(BuiltinSchemas.of("io.k8s.api.discovery.v1.EndpointSlice"))
                .strategy(new EndpointSliceStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "AddressType",
                                "Family of the addresses",
                                o -> JsonTreeAccessors.text(o, "addressType")),
                        ColumnFactories.text("Ports", "Ports of every endpoint", EndpointColumns::ports),
                        ColumnFactories.text("Endpoints", "Addresses", EndpointColumns::addresses),
                        ColumnFactories.AGE)
                .build();
    }
}
