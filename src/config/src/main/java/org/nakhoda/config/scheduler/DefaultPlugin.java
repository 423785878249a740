package org.nakhoda.config.scheduler;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Kubernetes' plugins in its order, with their weights and extension points. */
public enum DefaultPlugin {
    SCHEDULING_GATES("SchedulingGates", 1, "preEnqueue"),
    PRIORITY_SORT("PrioritySort", 1, "queueSort"),
    NODE_UNSCHEDULABLE("NodeUnschedulable", 1, "filter"),
    NODE_NAME("NodeName", 1, "filter"),
    TAINT_TOLERATION("TaintToleration", 3, "filter preScore score"),
    NODE_AFFINITY("NodeAffinity", 2, "preFilter filter preScore score"),
    NODE_PORTS("NodePorts", 1, "preFilter filter"),
    NODE_RESOURCES_FIT("NodeResourcesFit", 1, "preFilter filter preScore score"),
    VOLUME_RESTRICTIONS("VolumeRestrictions", 1, "preFilter filter"),
    NODE_VOLUME_LIMITS("NodeVolumeLimits", 1, "preFilter filter"),
    VOLUME_BINDING("VolumeBinding", 1, "preFilter filter preScore score reserve preBind"),
    VOLUME_ZONE("VolumeZone", 1, "preFilter filter"),
    POD_TOPOLOGY_SPREAD("PodTopologySpread", 2, "preFilter filter preScore score"),
    INTER_POD_AFFINITY("InterPodAffinity", 2, "preFilter filter preScore score"),
    DYNAMIC_RESOURCES("DynamicResources", 2, "preEnqueue preFilter filter postFilter score reserve preBind"),
    DEFAULT_PREEMPTION("DefaultPreemption", 1, "preEnqueue postFilter"),
    NODE_RESOURCES_BALANCED_ALLOCATION("NodeResourcesBalancedAllocation", 1, "preScore score"),
    IMAGE_LOCALITY("ImageLocality", 1, "score"),
    DEFAULT_BINDER("DefaultBinder", 1, "bind"),
    NODE_DECLARED_FEATURES("NodeDeclaredFeatures", 1, "preFilter filter");

    private final String text;
    private final int weight;
    private final String points;

    DefaultPlugin(String text, int weight, String points) {
        this.text = text;
        this.weight = weight;
        this.points = points;
    }

    /** Empty, and a fault of the field, if there is none of its name. */
    static Optional<DefaultPlugin> named(ConfigField name) {
        String wanted =
                name.oneOf(Stream.of(values()).map(DefaultPlugin::toString).toList(), null);
        return Stream.of(values()).filter(plugin -> plugin.text.equals(wanted)).findFirst();
    }

    int weight() {
        return weight;
    }

    boolean serves(ExtensionPoint point) {
        return List.of(points.split(" ")).contains(point.field());
    }

    @Override
    public String toString() {
        return text;
    }
}
