package org.nakhoda.api.core;

import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Columns that all workloads with a pod template have. */
public final class WorkloadColumns {
    public static final Column DESIRED_REPLICAS = ColumnFactories.number(
            "Desired", "Desired number of pods", o -> JsonTreeAccessors.number(o.path("spec"), "replicas", 0));
    public static final Column CURRENT_REPLICAS = ColumnFactories.number(
            "Current", "Current number of pods", o -> JsonTreeAccessors.number(o.path("status"), "replicas", 0));
    public static final Column READY_REPLICAS = ColumnFactories.number(
            "Ready", "Pods that are ready", o -> JsonTreeAccessors.number(o.path("status"), "readyReplicas", 0));
    public static final Column CONTAINERS =
            ColumnFactories.wide("Containers", "Names of the template's containers", o -> containers(template(o)));
    public static final Column IMAGES =
            ColumnFactories.wide("Images", "Images of the template's containers", o -> images(template(o)));
    public static final Column SELECTOR = ColumnFactories.wide(
            "Selector",
            "Label selector of its pods",
            o -> ColumnFactories.selector(o.path("spec").path("selector")));

    private WorkloadColumns() {}

    public static String containers(JsonNode template) {
        return ColumnFactories.each(template.path("spec").path("containers"), "name");
    }

    public static String images(JsonNode template) {
        return ColumnFactories.each(template.path("spec").path("containers"), "image");
    }

    private static JsonNode template(ObjectNode workload) {
        return workload.path("spec").path("template");
    }
}
