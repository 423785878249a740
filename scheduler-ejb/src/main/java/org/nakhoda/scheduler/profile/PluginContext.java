package org.nakhoda.scheduler.profile;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.function.Function;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.framework.BindingPlugin;
import org.nakhoda.scheduler.framework.Extender;
import org.nakhoda.scheduler.plugin.DynamicResources;
import org.nakhoda.scheduler.plugin.StorageLister;
import org.nakhoda.scheduler.plugin.VolumeBinding;
import org.nakhoda.scheduler.snapshot.PodInfo;

/**
 * What plugins need beside a snapshot.
 *
 * @param siblings selects the pods of a pod's services and its controller; everything if it has neither
 * @param budgets those of a namespace
 * @param binder binds where no extender does
 */
public record PluginContext(
        StorageLister storage,
        DeviceCache devices,
        Function<PodInfo, LabelSelector> siblings,
        Function<String, List<PodDisruptionBudget>> budgets,
        List<Extender> extenders,
        VolumeBinding.Binder volumeBinder,
        DynamicResources.Binder deviceBinder,
        BindingPlugin binder) {}
