package org.nakhoda.scheduler.run;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.binding.VolumeClaimBinder;
import org.nakhoda.scheduler.cycle.SchedulerEventHandlers;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.ClusterEvent.Kind;

/** Tells a scheduler of all that the informers see. */
final class SchedulerInformers {
    private SchedulerInformers() {}

    static void connect(Informers informers, SchedulerEventHandlers to, VolumeClaimBinder claims, DeviceCache devices) {
        informers.onChange(Node.class, change -> {
            if (change.isDeletion()) {
                to.nodeGone(change.latest());
            } else {
                to.nodeSeen(change.latest());
            }
        });
        informers.onChange(Pod.class, change -> {
            if (change.isDeletion()) {
                to.podGone(change.latest());
            } else {
                to.podSeen(change.latest());
            }
        });
        informers
                .of(Namespace.class)
                .onChange(change -> to.namespaceSeen(
                        change.latest().getMetadata().getName(),
                        change.isDeletion()
                                ? Map.of()
                                : change.latest().getMetadata().getLabels()));
        informers.of(PersistentVolumeClaim.class).onChange(change -> {
            claims.changed(change);
            to.changed(new ClusterEvent.ClaimChanged(ObjectName.of(change.latest())));
        });
        for (Class<? extends HasMetadata> kind : List.of(
                PersistentVolume.class,
                StorageClass.class,
                CSIDriver.class,
                CSINode.class,
                CSIStorageCapacity.class,
                VolumeAttachment.class)) {
            informers.of(kind).onChange(change -> to.changed(new ClusterEvent.Other(Kind.STORAGE)));
        }
        informers.of(DeviceClass.class).onChange(change -> {
            devices.setClass(change.latest(), !change.isDeletion());
            to.changed(ClusterEvent.DEVICE_CLASS);
        });
        ofDevices(informers.of(ResourceSlice.class), devices::setSlice, to);
        ofDevices(informers.of(DeviceTaintRule.class), devices::setTaintRule, to);
        ofDevices(informers.of(ResourceClaim.class), devices::setClaim, to);
    }

    private static <T extends HasMetadata> void ofDevices(
            Informer<T> informer, BiConsumer<T, Boolean> cache, SchedulerEventHandlers to) {
        informer.onChange(change -> {
            cache.accept(change.latest(), !change.isDeletion());
            to.changed(new ClusterEvent.Other(Kind.DEVICES));
        });
    }
}
