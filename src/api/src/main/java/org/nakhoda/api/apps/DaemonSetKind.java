package org.nakhoda.api.apps;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.core.WorkloadColumns;
import org.nakhoda.api.schema.BuiltinSchemas;

/** A pod on each node. */
public final class DaemonSetKind {
    private DaemonSetKind() {}

    public static ResourceType declare() {
        return ResourceType.of("apps", "v1", "DaemonSet")
                .plural("daemonsets")
                .shortNames("ds")
                .categories("all")
                .subresources("status")
                .schema(BuiltinSchemas.of("io.k8s.api.apps.v1.DaemonSet"))
                .strategy(new DaemonSetStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.number(
                                "Desired",
                                "Nodes that should run the pod",
                                o -> JsonTreeAccessors.number(o.path("status"), "desiredNumberScheduled", 0)),
                        ColumnFactories.number(
                                "Current",
                                "Nodes that run it",
                                o -> JsonTreeAccessors.number(o.path("status"), "currentNumberScheduled", 0)),
                        ColumnFactories.number(
                                "Ready",
                                "Nodes on which it is ready",
                                o -> JsonTreeAccessors.number(o.path("status"), "numberReady", 0)),
                        ColumnFactories.number(
                                "Up-to-date",
                                "Nodes with a pod of the current template",
                                o -> JsonTreeAccessors.number(o.path("status"), "updatedNumberScheduled", 0)),
                        ColumnFactories.number(
                                "Available",
                                "Nodes on which it has been ready for minReadySeconds",
                                o -> JsonTreeAccessors.number(o.path("status"), "numberAvailable", 0)),
                        ColumnFactories.text(
                                "Node Selector",
                                "Labels of the nodes that should run it",
                                o -> ColumnFactories.labels(o.path("spec")
                                        .path("template")
                                        .path("spec")
                                        .path("nodeSelector"))),
                        ColumnFactories.AGE,
                        WorkloadColumns.CONTAINERS,
                        WorkloadColumns.IMAGES,
                        WorkloadColumns.SELECTOR)
                .build();
    }
}
