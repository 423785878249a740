package org.nakhoda.node.registration;

import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.List;
import java.util.Set;

/**
 * The health of the machine, apart from what its runtime reports.
 *
 * @param pressures those that hold
 * @param problems further conditions, without their times
 */
public record MachineHealth(Set<PressureCondition> pressures, List<NodeCondition> problems, boolean shuttingDown) {
    public static final MachineHealth WELL = new MachineHealth(Set.of(), List.of(), false);
}
