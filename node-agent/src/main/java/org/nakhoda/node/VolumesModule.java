package org.nakhoda.node;

import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import org.nakhoda.node.csi.CsiVolumeManager;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.volume.LocalBlockDevices;
import org.nakhoda.node.volume.PodCertificates;
import org.nakhoda.node.volume.VolumeManager;
import org.nakhoda.node.volume.VolumeMetrics;

/** Wires up the components that provide pods' volumes. */
final class VolumesModule {
    final CsiVolumeManager drivers;
    final VolumeManager volumes;
    private final LocalBlockDevices blockDevices;

    VolumesModule(AgentContext around, BiConsumer<String, NodeResourceManager.Rejection> fail) throws IOException {
        drivers = new CsiVolumeManager(new CsiVolumeManager.Dependencies(
                around.settings().nodeName(),
                around.settings().node().kubeletDir(),
                around.files(),
                around.client(),
                around.objects(),
                around.cri(),
                around.node(),
                around.events(),
                around.wake(),
                fail,
                around.executor(),
                around.timer(),
                around.clock()));
        around.opened().accept(drivers);
        drivers.shareKubeletDirectory();
        around.plugins().handle(CsiVolumeManager.PLUGIN_TYPE, drivers.registrar());
        volumes = new VolumeManager(
                around.files(),
                around.objects(),
                around.node(),
                drivers,
                new PodCertificates(around.client(), around.node(), around.events(), around.clock()),
                new VolumeMetrics(around.metrics(), around.activePods()),
                around.events());
        blockDevices = new LocalBlockDevices(around.files());
    }

    List<NodeResourceManager> equipment() {
        return List.of(blockDevices, drivers);
    }
}
