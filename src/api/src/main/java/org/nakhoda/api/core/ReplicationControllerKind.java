package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.ScalePaths;
import org.nakhoda.api.schema.BuiltinSchemas;

/** Keeps a number of pods, in the older form. */
public final class ReplicationControllerKind {
    private ReplicationControllerKind() {}

    public static ResourceType declare() {
        return ResourceType.of("", "v1", "ReplicationController")
                .plural("replicationcontrollers")
                .shortNames("rc")
                .categories("all")
                .subresources("scale", "status")
                .scale(new ScalePaths("/spec/replicas", "/status/replicas", "/spec/selector"))
                .schema(BuiltinSchemas.of("io.k8s.api.core.v1.ReplicationController"))
                .strategy(new ReplicationControllerStrategy())
                .columns(
                        ColumnFactories.NAME,
                        WorkloadColumns.DESIRED_REPLICAS,
                        WorkloadColumns.CURRENT_REPLICAS,
                        WorkloadColumns.READY_REPLICAS,
                        ColumnFactories.AGE,
                        WorkloadColumns.CONTAINERS,
                        WorkloadColumns.IMAGES,
                        ColumnFactories.wide(
                                "Selector",
                                "Which pods belong to it",
                                o -> ColumnFactories.labels(o.path("spec").path("selector"))))
                .selectable(
                        "status.replicas",
                        o -> Long.toString(JsonTreeAccessors.number(o.path("status"), "replicas", 0)))
                .build();
    }
}
