package org.nakhoda.scheduler.profile;

import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.config.scheduler.DefaultPlugin;
import org.nakhoda.config.scheduler.ExtensionPoint;
import org.nakhoda.config.scheduler.PluginArguments;
import org.nakhoda.config.scheduler.ProfileConfiguration;
import org.nakhoda.scheduler.framework.BindingPlugin;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.Framework;
import org.nakhoda.scheduler.framework.Plugin;
import org.nakhoda.scheduler.framework.PostFilterPlugin;
import org.nakhoda.scheduler.framework.PreEnqueuePlugin;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.plugin.DefaultPreemption;
import org.nakhoda.scheduler.plugin.DynamicResources;
import org.nakhoda.scheduler.plugin.ImageLocality;
import org.nakhoda.scheduler.plugin.InterPodAffinity;
import org.nakhoda.scheduler.plugin.NodeAffinity;
import org.nakhoda.scheduler.plugin.NodeDeclaredFeatures;
import org.nakhoda.scheduler.plugin.NodePorts;
import org.nakhoda.scheduler.plugin.NodeResourcesBalancedAllocation;
import org.nakhoda.scheduler.plugin.NodeResourcesFit;
import org.nakhoda.scheduler.plugin.NodeUnschedulable;
import org.nakhoda.scheduler.plugin.NodeVolumeLimits;
import org.nakhoda.scheduler.plugin.PodTopologySpread;
import org.nakhoda.scheduler.plugin.SchedulingGates;
import org.nakhoda.scheduler.plugin.TaintToleration;
import org.nakhoda.scheduler.plugin.VolumeBinding;
import org.nakhoda.scheduler.plugin.VolumeRestrictions;
import org.nakhoda.scheduler.plugin.VolumeZone;
import tools.jackson.databind.JsonNode;

/**
 * The plugins that run under one scheduler's name. One that serves at several extension points is the same instance at all.
 *
 * @param byName those that may reject a pod
 */
public record Profile(
        Framework framework, List<PreEnqueuePlugin> gates, List<BindingPlugin> binders, Map<String, Plugin> byName) {
    static Profile of(ProfileConfiguration wanted, PluginContext around) {
        Map<DefaultPlugin, Optional<Plugin>> made = new EnumMap<>(DefaultPlugin.class);
        Points points = new Points(
                wanted, plugin -> made.computeIfAbsent(plugin, key -> make(key, wanted.arguments(), around)));
        List<FilterPlugin> filters = points.at(ExtensionPoint.FILTER, FilterPlugin.class);
        List<Framework.Weighted> scorers = new ArrayList<>();
        wanted.at(ExtensionPoint.SCORE).forEach((plugin, weight) -> points.making()
                .apply(plugin)
                .filter(ScorePlugin.class::isInstance)
                .ifPresent(scorer -> scorers.add(new Framework.Weighted((ScorePlugin) scorer, weight))));
        List<BindingPlugin> binders = new ArrayList<>(points.at(ExtensionPoint.PRE_BIND, BindingPlugin.class));
        binders.addAll(around.extenders());
        binders.addAll(points.at(ExtensionPoint.BIND, BindingPlugin.class));
        return new Profile(
                new Framework(
                        filters,
                        scorers,
                        points.at(ExtensionPoint.POST_FILTER, PostFilterPlugin.class),
                        around.extenders(),
                        wanted.percentageOfNodesToScore()),
                points.at(ExtensionPoint.PRE_ENQUEUE, PreEnqueuePlugin.class),
                binders,
                filters.stream().collect(Collectors.toMap(Plugin::name, Function.identity())));
    }

    private record Points(ProfileConfiguration wanted, Function<DefaultPlugin, Optional<Plugin>> making) {
        <P> List<P> at(ExtensionPoint point, Class<P> type) {
            return wanted.at(point).keySet().stream()
                    .flatMap(plugin -> making.apply(plugin).stream())
                    .filter(type::isInstance)
                    .map(type::cast)
                    .toList();
        }
    }

    /** Empty for what needs no plugin: the queue has one order, and a pod that names its node never comes to it. */
    private static Optional<Plugin> make(DefaultPlugin plugin, PluginArguments arguments, PluginContext around) {
        return Optional.ofNullable(
                switch (plugin) {
                    case PRIORITY_SORT, NODE_NAME -> null;
                    case SCHEDULING_GATES -> new SchedulingGates();
                    case NODE_UNSCHEDULABLE -> new NodeUnschedulable();
                    case TAINT_TOLERATION -> new TaintToleration();
                    case NODE_AFFINITY ->
                        new NodeAffinity(arguments
                                .addedAffinity()
                                .map(added -> typed(added, io.fabric8.kubernetes.api.model.NodeAffinity.class))
                                .orElse(null));
                    case NODE_PORTS -> new NodePorts();
                    case NODE_RESOURCES_FIT -> new NodeResourcesFit(arguments.fit(), around.devices());
                    case VOLUME_RESTRICTIONS -> new VolumeRestrictions(around.storage());
                    case NODE_VOLUME_LIMITS -> new NodeVolumeLimits(around.storage());
                    case VOLUME_BINDING ->
                        new VolumeBinding(
                                around.storage(),
                                around.volumeBinder(),
                                arguments.bindTimeout(),
                                arguments.storageShape());
                    case VOLUME_ZONE -> new VolumeZone(around.storage());
                    case POD_TOPOLOGY_SPREAD ->
                        new PodTopologySpread(
                                arguments
                                        .defaultConstraints()
                                        .map(all -> List.of(typed(all, TopologySpreadConstraint[].class))),
                                around.siblings());
                    case INTER_POD_AFFINITY -> new InterPodAffinity(arguments.podAffinity());
                    case DYNAMIC_RESOURCES ->
                        new DynamicResources(around.devices(), around.deviceBinder(), arguments.deviceTimeout());
                    case DEFAULT_PREEMPTION ->
                        new DefaultPreemption(arguments.preemption(), around.budgets(), around.extenders());
                    case NODE_RESOURCES_BALANCED_ALLOCATION ->
                        new NodeResourcesBalancedAllocation(arguments.balanced());
                    case IMAGE_LOCALITY -> new ImageLocality();
                    case DEFAULT_BINDER -> around.binder();
                    case NODE_DECLARED_FEATURES -> new NodeDeclaredFeatures();
                });
    }

    private static <T> T typed(JsonNode json, Class<T> type) {
        return ClientSerialization.lean().unmarshal(json.toString(), type);
    }
}
