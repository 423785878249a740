package org.nakhoda.node;

import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import org.nakhoda.node.csi.CsiVolumes;
import org.nakhoda.node.equipment.Equipment;
import org.nakhoda.node.volume.Volumes;

/** What gives pods their volumes. */
final class StorageParts {
    final CsiVolumes drivers;
    final Volumes volumes;

    StorageParts(Surroundings around, BiConsumer<String, Equipment.Refusal> fail) throws IOException {
        drivers = new CsiVolumes(new CsiVolumes.Means(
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
        around.plugins().handle(CsiVolumes.PLUGIN_TYPE, drivers.registrar());
        volumes = new Volumes(around.files(), around.objects(), around.node(), drivers, around.events());
    }

    List<Equipment> equipment() {
        return List.of(drivers);
    }
}
