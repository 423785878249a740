package org.nakhoda.api.apps;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.ScalePaths;
import org.nakhoda.api.core.WorkloadColumns;
import org.nakhoda.api.schema.BuiltinSchemas;

/** Keeps a number of pods. */
public final class ReplicaSetKind {
    private ReplicaSetKind() {}

    public static ResourceType declare() {
        return ResourceType.of("apps", "v1", "ReplicaSet")
                .plural("replicasets")
                .shortNames("rs")
                .categories("all")
                .subresources("scale", "status")
                .scale(new ScalePaths("/spec/replicas", "/status/replicas", "/spec/selector"))
                .schema(BuiltinSchemas.of("io.k8s.api.apps.v1.ReplicaSet"))
                .strategy(new ReplicaSetStrategy())
                .columns(
                        ColumnFactories.NAME,
                        WorkloadColumns.DESIRED_REPLICAS,
                        WorkloadColumns.CURRENT_REPLICAS,
                        WorkloadColumns.READY_REPLICAS,
                        ColumnFactories.AGE,
                        WorkloadColumns.CONTAINERS,
                        WorkloadColumns.IMAGES,
                        WorkloadColumns.SELECTOR)
                .selectable(
                        "status.replicas",
                        o -> Long.toString(JsonTreeAccessors.number(o.path("status"), "replicas", 0)))
                .build();
    }
}
