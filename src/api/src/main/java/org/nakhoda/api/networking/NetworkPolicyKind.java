package org.nakhoda.api.networking;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;

/** Which traffic pods may have. */
public final class NetworkPolicyKind {
    private NetworkPolicyKind() {}

    public static ResourceType declare() {
        return ResourceType.of("networking.k8s.io", "v1", "NetworkPolicy")
                .plural("networkpolicies")
                .shortNames("netpol")
                .schema(BuiltinSchemas.of("io.k8s.api.networking.v1.NetworkPolicy"))
                .strategy(new NetworkPolicyStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Pod-Selector",
                                "The pods that it applies to",
                                o -> ColumnFactories.selector(o.path("spec").path("podSelector"))),
                        ColumnFactories.AGE)
                .build();
    }
}
