package org.nakhoda.api.apps;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.ScalePaths;
import org.nakhoda.api.core.WorkloadColumns;
import org.nakhoda.api.schema.BuiltinSchemas;

/** Replicated pods that are replaced gradually. */
public final class DeploymentKind {
    private DeploymentKind() {}

    public static ResourceType declare() {
        return ResourceType.of("apps", "v1", "Deployment")
                .plural("deployments")
                .shortNames("deploy")
                .categories("all")
                .subresources("scale", "status")
                .scale(new ScalePaths("/spec/replicas", "/status/replicas", "/spec/selector"))
                .schema(BuiltinSchemas.of("io.k8s.api.apps.v1.Deployment"))
                .strategy(new DeploymentStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Ready",
                                "Ready pods out of the desired number",
                                o -> JsonTreeAccessors.number(o.path("status"), "readyReplicas", 0) + "/"
                                        + JsonTreeAccessors.number(o.path("spec"), "replicas", 0)),
                        ColumnFactories.number(
                                        "Up-to-date",
                                        "Pods of the current template",
                                        o -> JsonTreeAccessors.number(o.path("status"), "updatedReplicas", 0))
                                .as("string"),
                        ColumnFactories.number(
                                        "Available",
                                        "Pods that have been ready for minReadySeconds",
                                        o -> JsonTreeAccessors.number(o.path("status"), "availableReplicas", 0))
                                .as("string"),
                        ColumnFactories.AGE,
                        WorkloadColumns.CONTAINERS,
                        WorkloadColumns.IMAGES,
                        WorkloadColumns.SELECTOR)
                .build();
    }
}
