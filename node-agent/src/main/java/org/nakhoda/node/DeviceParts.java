package org.nakhoda.node;

import java.util.List;
import org.nakhoda.node.equipment.Equipment;

/** What gives pods devices, and processors and memory of their own. */
final class DeviceParts {
    DeviceParts(Surroundings around) {}

    List<Equipment> equipment() {
        return List.of();
    }
}
