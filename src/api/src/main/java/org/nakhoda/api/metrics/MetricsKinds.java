package org.nakhoda.api.metrics;

import java.util.Map;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.schema.HandWrittenSchema;
import org.nakhoda.api.schema.Schema;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.node.ObjectNode;

/** NodeMetrics and PodMetrics: asked, never stored. Kubernetes leaves them to an addition, metrics-server. */
public final class MetricsKinds {
    public static final String GROUP = "metrics.k8s.io";

    private static final String SCHEMAS = "io.k8s.metrics.pkg.apis.metrics.";
    private static final Column WINDOW = ColumnFactories.text(
            "Window", "Window over which CPU usage was measured", o -> JsonTreeAccessors.text(o, "window"));

    private MetricsKinds() {}

    public static ResourceType declareNode(String version) {
        return ResourceType.of(GROUP, version, "NodeMetrics")
                .plural("nodes")
                .clusterScoped()
                .verbs("get", "list")
                .schema(schema(version + ".NodeMetrics", "Resource usage of a node.", "usage", usage()))
                .strategy(new ObjectStrategy(Scope.CLUSTER, ObjectStrategy.Shape.PLAIN, NameValidation::subdomain))
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("cpu", "CPUs in use", o -> JsonTreeAccessors.text(o, "usage", "cpu")),
                        ColumnFactories.text(
                                "memory", "Bytes in use", o -> JsonTreeAccessors.text(o, "usage", "memory")),
                        WINDOW)
                .build();
    }

    public static ResourceType declarePod(String version) {
        Schema container = HandWrittenSchema.object(
                "Resource usage of a container.",
                Map.of("name", HandWrittenSchema.text("The container's name."), "usage", usage()));
        return ResourceType.of(GROUP, version, "PodMetrics")
                .plural("pods")
                .verbs("get", "list")
                .schema(schema(
                        version + ".PodMetrics",
                        "Resource usage of a pod's containers.",
                        "containers",
                        HandWrittenSchema.list("The running containers.", container)))
                .strategy(new ObjectStrategy(ObjectStrategy.Shape.PLAIN))
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("cpu", "CPUs in use by all containers", o -> sum(o, "cpu")),
                        ColumnFactories.text("memory", "Bytes in use by all containers", o -> sum(o, "memory")),
                        WINDOW)
                .build();
    }

    private static Schema schema(String kind, String description, String field, Schema stats) {
        return HandWrittenSchema.kind(
                SCHEMAS + kind,
                description,
                Map.of(
                        "timestamp",
                        HandWrittenSchema.time("The end of the measurement window."),
                        "window",
                        HandWrittenSchema.text("The length of the measurement window, such as 10.5s."),
                        field,
                        stats));
    }

    private static Schema usage() {
        return HandWrittenSchema.texts("Quantities of cpu and memory.");
    }

    private static String sum(ObjectNode pod, String resource) {
        Quantity sum = Quantity.ZERO;
        for (ObjectNode container : JsonTreeAccessors.objects(pod, "containers")) {
            sum = sum.add(Quantity.parse(JsonTreeAccessors.text(container, "usage", resource)));
        }
        return sum.toString();
    }
}
