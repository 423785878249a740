package org.nakhoda.node;

import java.util.List;
import org.nakhoda.node.equipment.Equipment;
import org.nakhoda.node.volume.Volumes;

/** What gives pods their volumes. */
final class StorageParts {
    final Volumes volumes;

    StorageParts(Surroundings around) {
        volumes = new Volumes(around.files(), around.objects(), around.node());
    }

    List<Equipment> equipment() {
        return List.of();
    }
}
