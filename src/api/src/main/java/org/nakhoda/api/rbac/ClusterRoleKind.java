package org.nakhoda.api.rbac;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.schema.BuiltinSchemas;

/** Permissions in the whole cluster. */
public final class ClusterRoleKind {
    private ClusterRoleKind() {}

    public static ResourceType declare() {
        return ResourceType.of("rbac.authorization.k8s.io", "v1", "ClusterRole")
                .plural("clusterroles")
                .clusterScoped()
                .createdByUpdate()
                .schema(BuiltinSchemas.of("io.k8s.api.rbac.v1.ClusterRole"))
                .strategy(new RoleStrategy(Scope.CLUSTER))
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
